package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The database of one supervisor in the database set-up. It decides which nodes run children, and its rows own them. {@link
 * DatabaseOfBuilder} gives it to a builder.
 */
public interface ClusterDatabase {

    /** Opens the row with the list of nodes. Called once for each supervisor. Does not block. */
    GroupStore openGroup();

    /** Opens the rows of the short leases. Called once for each supervisor. Does not block. */
    LeaseStore openLeases();

    /** Reads the list for any thread, without delaying a heartbeat. Blocks. */
    default Group readGroup() {
        return openGroup().read();
    }

    /** The rows of the children, for the node with this id in the list. */
    RowTable rowsFor(String node);

    /** The names of all children with a row or a receipt, also of removed ones. Only the reset of a test asks for them. Blocks. */
    Set<String> names();

    /**
     * Reads the clock of the database; empty if it has none of its own. A node that finds no cluster begins with this time, so
     * that a wrong clock on its machine lets no receipt or child expire early. Blocks.
     */
    default Optional<Instant> readClock() {
        return Optional.empty();
    }

    /** What the database has answered to a change that it did not take in the last seconds. Does not block. */
    default Optional<String> refusal() {
        return Optional.empty();
    }

    /** How long children run on while no node reaches the database, or {@link Group#FOREVER}. */
    long toleranceMillis();

    /** Where a node locks the file that tells a later process of this machine that it has died; null for nowhere. */
    @Nullable
    Path lockDirectory();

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
