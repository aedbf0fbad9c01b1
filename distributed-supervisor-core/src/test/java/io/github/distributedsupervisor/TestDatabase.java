package io.github.distributedsupervisor;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.LifecycleService;
import io.github.distributedsupervisor.internal.cluster.NodeIdentity;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.DatabaseOfBuilder;
import io.github.distributedsupervisor.internal.records.rows.MemoryLeases;
import io.github.distributedsupervisor.internal.records.rows.MemoryList;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A database in memory that outlives the clusters of a test. It fails or hangs when told to. A node whose Hazelcast member
 * has ended does not reach it any more, as if its process had been killed.
 */
final class TestDatabase extends MemoryRows.Tables {

    private static final Duration TOLERANCE = Duration.ofHours(1);
    private static final Path LOCKS = Path.of("target", "locks");
    private static final ThreadLocal<Boolean> HUNG = ThreadLocal.withInitial(() -> false);

    /** How many writes of rows wait for the {@link #gate}. */
    final AtomicInteger blocked = new AtomicInteger();

    /** The most bytes that one statement has loaded. */
    final AtomicLong largestRead = new AtomicLong();

    /** So many of the next statements that a child makes itself fail. */
    final AtomicInteger failedLookups = new AtomicInteger();

    volatile boolean failing;

    /** While this is true, a node takes rows, but gets an error in place of the answer. */
    volatile boolean losesAnswers;

    final AtomicInteger lostAnswers = new AtomicInteger();

    /** A statement on the rows never returns if it is made while this is true. Those on the list fail, by their time limit. */
    volatile boolean hanging;

    /** Only the writes of rows wait for it. */
    volatile CountDownLatch gate = new CountDownLatch(0);

    volatile Duration saveTime = Duration.ZERO;

    /** The write of this row fails. */
    volatile @Nullable String refused;

    /** A load fails when this name is requested, alone or with others. */
    volatile @Nullable String unloadable;

    /** A load hangs when this name is requested, until its thread is interrupted. */
    volatile @Nullable String locked;

    /** Puts a node into the database set-up. */
    DistributedSupervisorBuilder serve(DistributedSupervisorBuilder builder) {
        return DatabaseOfBuilder.set(builder, new Connection());
    }

    /**
     * Takes all nodes from the list after they were killed, so that the next node need not wait seven seconds for their leases.
     * The rows of the children stay as these nodes have left them.
     */
    synchronized void dropKilledNodes() {
        list = new Group(list.term() + 1, 0, Set.of(), 0, list.leaseMillis(), list.toleranceMillis(), list.marked());
    }

    private final class Connection implements ClusterDatabase, MemoryRows.Access {

        private volatile @Nullable LifecycleService member;

        @Override
        public <T> T run(Function<MemoryRows.Tables, T> statement) {
            LifecycleService own = member;
            if (failing || hanging || (own != null && !own.isRunning())) {
                throw new IllegalStateException("disk full");
            }
            synchronized (TestDatabase.this) {
                return statement.apply(TestDatabase.this);
            }
        }

        @Override
        public GroupStore openGroup() {
            return new MemoryList(this);
        }

        @Override
        public LeaseStore openLeases() {
            return new MemoryLeases(this);
        }

        @Override
        public RowTable rowsFor(String node) {
            member = Hazelcast.getAllHazelcastInstances().stream()
                    .filter(each -> each.getLifecycleService().isRunning()
                            && NodeIdentity.addressOf(each.getCluster().getLocalMember())
                                    .equals(Standing.addressOf(node)))
                    .findFirst()
                    .orElseThrow()
                    .getLifecycleService();
            return new Rows(node, this);
        }

        @Override
        public Set<String> names() {
            return run(MemoryRows.Tables::names);
        }

        @Override
        public long toleranceMillis() {
            return TOLERANCE.toMillis();
        }

        @Override
        public Path lockDirectory() {
            return LOCKS;
        }
    }

    private final class Rows extends MemoryRows {

        Rows(String node, Access connection) {
            super(node, new Access() {
                @Override
                public <T> T run(Function<Tables, T> statement) {
                    hangIfTold();
                    if (CurrentChild.name() != null && failedLookups.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                        throw new IllegalStateException("connection reset");
                    }
                    return connection.run(statement);
                }
            });
        }

        @Override
        public Map<String, byte[]> load(Collection<String> names) {
            if (unloadable != null && names.contains(unloadable)) {
                throw new IllegalStateException("bad sector");
            }
            while (locked != null && names.contains(locked) && !Thread.interrupted()) {
                LockSupport.park();
            }
            Map<String, byte[]> found = super.load(names);
            largestRead.accumulateAndGet(
                    found.values().stream().mapToLong(bytes -> bytes.length).sum(), Math::max);
            return found;
        }

        @Override
        public List<Boolean> save(List<Row> rows) {
            beforeWrite(rows.stream());
            return super.save(rows);
        }

        @Override
        public List<Taken> take(List<Take> takes) {
            beforeWrite(takes.stream().map(Take::row));
            List<Taken> taken = super.take(takes);
            if (losesAnswers) {
                lostAnswers.incrementAndGet();
                throw new IllegalStateException("connection reset");
            }
            return taken;
        }

        /** So a fault of one row meets no other. */
        @Override
        public boolean takesTogether() {
            return false;
        }
    }

    private void hangIfTold() {
        while (hanging || HUNG.get()) {
            HUNG.set(true);
            LockSupport.parkNanos(TimeUnit.DAYS.toNanos(1));
            Thread.interrupted(); // a thread that waits for a dead connection ignores interrupts too
        }
    }

    private void beforeWrite(Stream<RowTable.Row> rows) {
        try {
            blocked.incrementAndGet();
            gate.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            blocked.decrementAndGet();
        }
        LockSupport.parkNanos(saveTime.toNanos());
        if (rows.anyMatch(row -> row.child().name().equals(refused))) {
            throw new IllegalStateException("too long for its column");
        }
    }
}
