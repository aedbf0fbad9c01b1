package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.child.FailureText;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies records that exist only in the store into the grid. A partition is checked when this node becomes its
 * coordinator, and again when records are missing in it. After a member has left or this node was cut off, all its
 * partitions are checked again, because the copies in the grid may be lost or outdated. Until a partition is checked, it
 * is not known whether a name in it is free. Failed attempts are repeated.
 */
public final class StoreRestore {

    private static final Logger LOG = LoggerFactory.getLogger(StoreRestore.class);

    /** A lost node may not have saved changes that are younger. */
    private static final long RECENTLY_MILLIS = 60_000;

    private static final long MEND_MILLIS = 500;

    private final Registry registry;
    private final PartitionTable partitions;
    private final Time time;
    private final Executor executor;
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();
    private final Set<Integer> checked = new HashSet<>();
    private Set<String> members = Set.of();
    /** The checked partitions whose records no pass has seen since. */
    private final Set<Integer> unseen = new HashSet<>();

    private final Set<String> unreadable = new HashSet<>();
    private long mendedMillis = Long.MIN_VALUE / 2;
    private boolean underWay;
    /** Whether the running attempt began before {@link #checkAgain}. */
    private boolean outdated;

    private @Nullable Throwable failure;

    /** @param executor runs the tasks that wait for the store */
    public StoreRestore(Registry registry, PartitionTable partitions, Time time, Executor executor) {
        this.time = time;
        this.registry = registry;
        this.partitions = partitions;
        this.executor = executor;
        if (!registry.isStored()) {
            first.complete(true);
        }
    }

    /** Completes after the first attempt to read the store, also when it failed. */
    public CompletableFuture<Boolean> first() {
        return first;
    }

    /** The answer to a request while it is not known whether the name is free; null when it is known. */
    synchronized @Nullable NodeReply whyNotYet(String name) {
        if (!registry.isStored()
                || (checked.contains(partitions.partitionOf(name))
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
        if (!registry.isStored()) {
            return;
        }
        if (!currentMembers.containsAll(members)) {
            checkAgain();
        }
        members = currentMembers;
        checked.retainAll(coordinated);
        if (checked.size() == coordinated.size()) {
            first.complete(true);
        } else if (!underWay && (failure == null || sweep)) {
            Set<Integer> unchecked = new HashSet<>(coordinated);
            unchecked.removeAll(checked);
            outdated = false;
            execute(() -> restore(unchecked, checks));
        }
    }

    /** Marks all partitions as unchecked, because nodes that this one does not reach may have saved records. */
    public synchronized void checkAgain() {
        checked.clear();
        outdated = true;
    }

    /**
     * Marks the partitions of these names as unchecked, because their records were removed from the grid. The next
     * check restores the records from the store.
     */
    synchronized void compareAgain(Set<String> missing) {
        missing.forEach(name -> checked.remove(partitions.partitionOf(name)));
    }

    /**
     * Logs each unreadable record once, and tries again to load those that are unreadable in the store. After new
     * partitions were checked, also saves their records again, because a lost node may not have saved them.
     *
     * @param names the names that a pass has checked
     * @param whole the partitions that it has read completely
     * @param coordinated the records that it has found and that this node coordinates
     */
    synchronized void see(Set<String> names, Set<Integer> whole, List<ChildRecord> coordinated, Runnable wake) {
        if (unseen.removeAll(whole)) {
            registry.saveAgain(
                    coordinated.stream()
                            .filter(record -> record.host() == null && !record.unreadable())
                            .toList(),
                    time.epochMillis() - RECENTLY_MILLIS);
        }
        List<ChildRecord> records =
                coordinated.stream().filter(ChildRecord::unreadable).toList();
        for (ChildRecord record : records) {
            ChildFailure why = record.history().lastFailure();
            if (!unreadable.contains(record.name()) && why != null) {
                LOG.error("child '{}' does not run: {}", record.name(), why.summary());
            }
        }
        unreadable.removeIf(names::contains);
        records.forEach(record -> unreadable.add(record.name()));
        List<ChildRecord> stored =
                records.stream().filter(ChildRecord::isUnreadableInStore).toList();
        if (!stored.isEmpty() && !underWay && time.millis() - mendedMillis >= MEND_MILLIS) {
            mendedMillis = time.millis();
            execute(() -> mend(stored, wake));
        }
    }

    private void mend(List<ChildRecord> standIns, Runnable wake) {
        try {
            registry.reloadUnreadable(standIns);
            wake.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            LOG.debug("cannot look again for records that cannot be read", e);
        } finally {
            over();
        }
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
            int restored = registry.restore(partitions.keysOf(numbers));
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
                LOG.warn("the children in the store cannot be restored yet: {}", e.toString());
            }
            LOG.debug("the children in the store cannot be restored yet", e);
        } finally {
            first.complete(true);
        }
    }

    /** Notes the result of an attempt. Returns whether the store has just begun to fail or to work again. */
    private synchronized boolean finished(Set<Integer> numbers, @Nullable Throwable newFailure) {
        if (!outdated) {
            checked.addAll(numbers);
            unseen.addAll(numbers);
        }
        boolean news = (failure == null) != (newFailure == null);
        failure = newFailure;
        underWay = false;
        return news;
    }
}
