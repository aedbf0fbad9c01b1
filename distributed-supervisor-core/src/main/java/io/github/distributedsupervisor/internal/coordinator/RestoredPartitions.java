package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.cluster.HostsOfCluster;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Hosts;
import io.github.distributedsupervisor.internal.records.RecordUpkeep;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Knows for which partitions the map has all records of the store, and has the others restored.
 * A partition is checked when this node becomes its
 * coordinator, and again when records are missing in it. After a member has left or this node was cut off, all its
 * partitions are checked again, because the copies in the grid may be lost or outdated. Until a partition is checked, it
 * is not known whether a name in it is free. Failed attempts are repeated.
 *
 * <p>There is nothing to check where the map evicts entries, because the store then answers for the missing ones.
 */
public final class RestoredPartitions {

    private static final Logger LOG = LogText.logger(RestoredPartitions.class);

    private static final long MEND_MILLIS = 500;

    /** Most splits are over by then. */
    private static final long FIRST_REPEAT_MILLIS = 20_000;

    private final RecordUpkeep records;
    private final Hosts hosts;
    private final PartitionTable partitions;
    private final Time time;
    /** Runs the tasks that wait for the store. */
    private final Executor executor;
    /** False without a store, which leaves nothing to restore. */
    private final boolean stored;

    private final boolean bothSidesRun;
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();
    private final Set<Integer> checked = new HashSet<>();
    /** The children that were not loaded because a node runs them. Their names are taken. */
    private final Set<String> leftToHosts = new HashSet<>();

    private Set<String> members = Set.of();
    private long lossMillis;
    private long repeatMillis = Long.MAX_VALUE;

    private final Set<String> unreadable = new HashSet<>();
    private long mendedMillis = Long.MIN_VALUE / 2;
    private boolean underWay;
    /** Whether the running attempt began before {@link #checkAgain}. */
    private boolean outdated;

    private @Nullable Throwable failure;

    public RestoredPartitions(NodeContext context) {
        this.records = context.upkeep();
        this.hosts = new HostsOfCluster(context);
        this.partitions = context.directory().partitions();
        this.time = context.time();
        this.executor = context.threads().store();
        this.stored = context.saves().isStored();
        this.bothSidesRun = context.guard().standing() == null
                && !context.settings().quorum().isOn();
        if (!stored) {
            first.complete(true);
        }
    }

    /** Completes after the first attempt to read the store, also when it failed. */
    public CompletableFuture<Boolean> first() {
        return first;
    }

    /** The answer to a request while it is not known whether the name is free; null when it is known. */
    synchronized @Nullable NodeReply whyNotYet(String name) {
        if (!stored
                || ((records.evictsEntries() || checked.contains(partitions.partitionOf(name)))
                        && !leftToHosts.contains(name)
                        && partitions.members().containsAll(members))) {
            return null;
        }
        return failure == null
                ? NodeReply.RETRY
                : NodeReply.failed(FailureText.failureOf(failure, 0, time.epochMillis()));
    }

    /**
     * Starts to check the partitions that are not checked yet.
     *
     * @param coordinated the partitions that this node coordinates
     * @param sweep whether to repeat a failed attempt
     * @param checks gets the partitions in which records may have been restored
     */
    synchronized void check(Set<Integer> coordinated, Set<String> currentMembers, boolean sweep, Checks checks) {
        if (!stored) {
            return;
        }
        if (!currentMembers.containsAll(members)) {
            checkAgain();
        }
        members = currentMembers;
        checked.retainAll(coordinated);
        if (sweep && !underWay) {
            repeatWhatIsDue();
        }
        if (records.evictsEntries() || checked.containsAll(coordinated)) {
            first.complete(true);
            if (sweep && !underWay && records.needsWriteBack()) {
                inBackground(
                        "the records are written back at the next sweep",
                        () -> records.writeBack(partitions.keysWhere((partition, owner) -> true)));
            }
        } else if (!underWay && (failure == null || sweep)) {
            Set<Integer> unchecked = new HashSet<>(coordinated);
            unchecked.removeAll(checked);
            outdated = false;
            execute(() -> restore(unchecked, checks));
        }
    }

    /**
     * Without a quorum, a lost node may go on starting children, and die before it merges. So the check is repeated
     * whenever the time since the loss has doubled. A host may stop its child without writing the record again.
     */
    private void repeatWhatIsDue() {
        long now = time.millis();
        if (now >= repeatMillis) {
            checked.clear();
            repeatMillis = now - lossMillis < RecordUpkeep.TOMBSTONE_MILLIS ? 2 * now - lossMillis : Long.MAX_VALUE;
        }
        compareAgain(leftToHosts);
        leftToHosts.clear();
    }

    /** Marks all partitions as unchecked, because nodes that this one does not reach may have saved records. */
    public synchronized void checkAgain() {
        checked.clear();
        outdated = true;
        if (bothSidesRun) {
            lossMillis = time.millis();
            repeatMillis = lossMillis + FIRST_REPEAT_MILLIS;
        }
    }

    /**
     * Marks the partitions of these names as unchecked, because their records were removed from the grid. The next
     * check restores the records from the store.
     */
    synchronized void compareAgain(Set<String> missing) {
        missing.forEach(name -> checked.remove(partitions.partitionOf(name)));
    }

    /**
     * Logs each unreadable record once, and tries again to load those that are unreadable in the store.
     *
     * @param names the names that a pass has checked
     * @param coordinated the records that it has found and that this node coordinates
     */
    synchronized void see(Set<String> names, List<ChildRecord> coordinated, Runnable wake) {

        List<ChildRecord> placeholders =
                coordinated.stream().filter(ChildRecord::unreadable).toList();
        for (ChildRecord record : placeholders) {
            ChildFailure why = record.history().lastFailure();
            if (!unreadable.contains(record.name()) && why != null) {
                LOG.error("child '{}' does not run: {}", record.name(), why.summary());
            }
        }
        unreadable.removeIf(names::contains);
        placeholders.forEach(record -> unreadable.add(record.name()));
        List<ChildRecord> inStore =
                placeholders.stream().filter(ChildRecord::isUnreadableInStore).toList();
        if (!inStore.isEmpty() && !underWay && time.millis() - mendedMillis >= MEND_MILLIS) {
            mendedMillis = time.millis();
            inBackground("cannot look again for records that cannot be read", () -> {
                records.reloadUnreadable(inStore);
                wake.run();
            });
        }
    }

    /** A step that waits for the store. */
    private interface Upkeep {
        void run() throws Exception;
    }

    private void inBackground(String ifFailed, Upkeep step) {
        execute(() -> {
            try {
                step.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                LOG.debug(ifFailed, e);
            } finally {
                over();
            }
        });
    }

    private synchronized void over() {
        underWay = false;
    }

    private void execute(Runnable task) {
        try {
            executor.execute(task);
            underWay = true;
        } catch (RejectedExecutionException e) {
            LOG.debug("closed", e);
        }
    }

    private void restore(Set<Integer> numbers, Checks checks) {
        try {
            int restored = records.restore(partitions.keysOf(numbers), this::leaveToHosts);
            finished(numbers, null);
            if (restored > 0) {
                LOG.info("{} records of children restored from the store", restored);
            }
            checks.partitions(numbers, 0, WorkQueue.Urgency.SOON);
            checks.look();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) { // an error too, because the attempt must be repeated
            if (finished(Set.of(), e)) {
                LOG.warn("the children in the store cannot be restored yet: {}", LogText.explain(e));
            }
            LOG.debug("the children in the store cannot be restored yet", e);
        } finally {
            first.complete(true);
        }
    }

    private Set<String> leaveToHosts(List<String> names) throws Exception {
        Set<String> running = hosts.running(names);
        synchronized (this) {
            leftToHosts.addAll(running);
        }
        return running;
    }

    /** Notes the result of an attempt. Returns whether the store has just begun to fail or to work again. */
    private synchronized boolean finished(Set<Integer> numbers, @Nullable Throwable newFailure) {
        if (!outdated) {
            checked.addAll(numbers);
        }
        boolean news = (failure == null) != (newFailure == null);
        failure = newFailure;
        underWay = false;
        return news;
    }
}
