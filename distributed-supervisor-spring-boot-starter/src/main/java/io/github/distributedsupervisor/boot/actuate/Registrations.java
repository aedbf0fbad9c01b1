package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.operations.PresenceCounts;
import io.github.distributedsupervisor.operations.RegistrationPage;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the cluster's registrations, for the endpoint and the console.
 *
 * @param total how many the cluster has, whatever their names
 * @param watches the open watches of this node
 * @param next the {@code after} of the next page; null on the last one
 */
record Registrations(
        int total,
        int watches,
        List<RegistrationPage.Entry> items,
        @Nullable String next) {

    static Registrations of(SupervisorOperations operations, String prefix, @Nullable String after, int limit) {
        PresenceCounts counts = operations.presence();
        RegistrationPage page = operations.registrations(prefix, after, limit);
        return new Registrations(counts.registrationsInCluster(), counts.watches(), page.registrations(), page.next());
    }
}
