package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.test.internal.transactions.MessageRows;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The rows of all supervisors, and who can reach them. Each statement is atomic. Safe for use by several threads. */
public final class MemoryDatabase implements AutoCloseable {

    /** The rows of one supervisor. */
    static final class Rows extends MemoryRows.Tables {
        final Set<String> locked = new HashSet<>();
        final MessageRows messages = new MessageRows();
    }

    private static final long LOCK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Map<String, Rows> bySupervisor = new HashMap<>();
    private final Map<Integer, DatabaseAccess> processes = new HashMap<>();
    private final Set<Integer> cutOff = new HashSet<>();
    private final Set<Integer> paused = new HashSet<>();
    private final LockFolders lockFolders = new LockFolders();
    private boolean down;

    /** Returns the access for a new process of a node. */
    public synchronized DatabaseAccess connect(int node) {
        DatabaseAccess access = new DatabaseAccess(this, node, lockFolders.ofNextProcess(node));
        processes.put(node, access);
        return access;
    }

    /** Lets no further statement of the node's process through. */
    public synchronized void disconnect(int node) {
        processes.remove(node);
        paused.remove(node);
    }

    /** While a node is paused, its statements fail. */
    public synchronized void setPaused(int node, boolean isPaused) {
        if (isPaused) {
            paused.add(node);
        } else {
            paused.remove(node);
        }
    }

    /** Fails the statements of all nodes. */
    public synchronized void stop() {
        down = true;
    }

    /** Fails the statements of one node, also after its next start. */
    public synchronized void cutOff(int node) {
        cutOff.add(node);
    }

    /** Ends all outages. */
    public synchronized void repair() {
        down = false;
        cutOff.clear();
    }

    /** Whether no outage is in effect for this node. */
    public synchronized boolean isAvailableFor(int node) {
        return !down && !cutOff.contains(node);
    }

    /** Whether a supervisor was built with this database. */
    public synchronized boolean isUsed() {
        return !bySupervisor.isEmpty();
    }

    synchronized void register(String supervisor) {
        bySupervisor.putIfAbsent(supervisor, new Rows());
    }

    @SuppressWarnings("ReferenceEquality") // an earlier process of the same node has its own object
    synchronized <T> T run(DatabaseAccess access, String supervisor, Function<Rows, T> statement) {
        int node = access.node();
        if (processes.get(node) != access || paused.contains(node) || !isAvailableFor(node)) {
            throw new IllegalStateException("the test has made the database unavailable for node " + node);
        }
        return statement.apply(bySupervisor.computeIfAbsent(supervisor, name -> new Rows()));
    }

    /** Called by a statement, which fails if it has to wait for too long. */
    synchronized void awaitUnlocked(Rows rows, List<String> names) {
        long end = System.nanoTime() + LOCK_NANOS;
        try {
            while (names.stream().anyMatch(rows.locked::contains)) {
                long left = end - System.nanoTime();
                if (left <= 0) {
                    throw new IllegalStateException("a transaction still locks one of the rows " + names);
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the wait for a locked row was interrupted", e);
        }
    }

    /** Ends a transaction, also that of a node which has lost its access meanwhile. */
    synchronized void unlock(String supervisor, StoredChild written, boolean committed) {
        Rows rows = Objects.requireNonNull(bySupervisor.get(supervisor));
        if (committed) {
            rows.put(written);
            rows.dueAt.remove(written.name());
        }
        rows.locked.remove(written.name());
        notifyAll();
    }

    @Override
    public synchronized void close() {
        lockFolders.close();
    }
}
