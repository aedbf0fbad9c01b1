package io.github.distributedsupervisor.internal.database;

import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.group.GroupStore;
import io.github.distributedsupervisor.internal.group.Successors;
import io.github.distributedsupervisor.internal.store.RowRecords;
import io.github.distributedsupervisor.internal.store.StoreSync;
import io.github.distributedsupervisor.internal.store.SwitchedRecords;
import io.github.distributedsupervisor.operations.NodeRole;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link GroupGuard} needs from outside.
 *
 * @param id the id of this node in the list
 * @param rows null when this node keeps all records in memory
 * @param onRole gets each new kind of role; must not block
 */
public record GroupSetup(
        String id,
        GroupStore store,
        StoreSync sync,
        @Nullable SwitchedRecords rows,
        Successors successors,
        long toleranceMillis,
        Consumer<NodeRole> onRole) {

    /** A random id. The address in it is only for people. */
    public static String newId(String address) {
        return String.format("%016x@%s", new SecureRandom().nextLong(), address.replace(' ', '_'));
    }

    /** The rows, if they own the children under this list. */
    Optional<RowRecords> rowsUnder(Group list) {
        return rows != null && list.marked() ? Optional.of(rows.rows()) : Optional.empty();
    }

    /** Reports that the database has lost this list, or an earlier change. */
    void wentBack(Group list, String evidence) {
        rowsUnder(list).ifPresentOrElse(owners -> owners.wentBack(evidence), () -> sync.wentBack(evidence));
    }
}
