package io.github.distributedsupervisor.internal.store;

import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.group.GroupStore;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.RequestThreads;
import io.github.distributedsupervisor.spi.ChildStore;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A store whose database also decides which nodes run children. A supervisor that is built with such a store is in the
 * database mode. It writes records only through {@link #fencedFor}.
 */
public interface ClusterDatabase extends ChildStore, Refusing {

    /** Opens the row with the list of nodes. Called once for each supervisor. Does not block. */
    GroupStore openGroup();

    /** The store for the node with this id in the list. */
    FencedStore fencedFor(String node);

    /** How long children run on while no node reaches the database, or {@link Group#FOREVER}. */
    long toleranceMillis();

    /** Where a node locks the file that tells a later process of this machine that it has died; null for nowhere. */
    @Nullable
    Path lockDirectory();

    /** The rows as the owners of the children, for the node with this id; empty when all records are to stay in memory. */
    Optional<RowTable> rowsFor(String node);

    /** The name of the application's transaction on this thread, which can be empty. Null if there is none, or it only reads. */
    default @Nullable String writingTransaction() {
        return null;
    }

    /** The threads of the application's web server. */
    default RequestThreads requestThreads() {
        return RequestThreads.NONE;
    }

    /** Reports the addresses whose members have stopped renewing their rows, each second. The listener may block. */
    default void watchStillMembers(Consumer<Set<String>> listener) {}

    /** Null when this database has no durable messages. Does not block. */
    default @Nullable MessageTable messages() {
        return null;
    }
}
