package io.github.distributedsupervisor.operations;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some registrations of the cluster, ordered by tenant and name.
 *
 * @param registrations those of this page
 * @param next pass it as {@code after} to get the next page; null on the last one
 * @since 0.8.0
 */
public record RegistrationPage(
        List<Entry> registrations, @Nullable String next) {

    /**
     * One registration.
     *
     * @param name its name; with the tenant, unless that is the tenant of the thread that has asked
     * @param node the name of its node
     * @param since when it was registered, by the time of the cluster
     */
    public record Entry(String name, String node, Instant since) {}
}
