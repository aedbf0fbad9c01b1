package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeFacts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the parts of {@link RowRecords} work with. */
record RowParts(Registry map, Hints hints, Rows rows, RowRules rules, RowNode node, Time time, long sweepMillis) {

    /** Sleeping children that are due by this time have entries. */
    long horizon() {
        return time.epochMillis() + SleepingChildren.SWEEPS_AHEAD * sweepMillis;
    }

    boolean needsEntry(ChildRecord record) {
        return !RowRules.rests(record) || (record.live() && record.dueAt() <= horizon());
    }

    boolean hasMemberAsHost(ChildRecord record) {
        return record.host() != null && members().contains(record.host());
    }

    /** Whether the entry counts instead of the row.  A backup may be from before the rows owned the children. */
    boolean isAhead(ChildRecord entry, ChildRecord row) {
        boolean sinceBackup = hasMemberAsHost(entry)
                && entry.incarnation() > row.incarnation()
                && entry.revision() > row.revision()
                && rows.writes.losses().isRecent();
        return !row.unreadable() && !entry.followsRow() && (sinceBackup || rules.isAhead(entry, row));
    }

    /** Whether a child that follows its row may still run, although the database has gone back. Its host will soon stop it. */
    boolean outlivesRow(ChildRecord entry, ChildRecord row) {
        if (!entry.followsRow() || !hasMemberAsHost(entry) || entry.revision() <= row.revision()) {
            return false;
        }
        ChildRecord own = node.hosted(entry.name());
        return !entry.hostedBy(self()) || (own != null && own.revision() > row.revision());
    }

    /** The result is for one thread. */
    Predicate<String> inPartitions(Collection<Object> partitionKeys) {
        Set<Integer> partitions = new HashSet<>();
        return name -> {
            if (partitions.isEmpty()) { // only now, because an idle node has no name to ask about
                partitionKeys.forEach(key -> partitions.add(map.partitionOf(key)));
            }
            return partitions.contains(map.partitionOf(name));
        };
    }

    // ---- the cluster

    private NodeContext context() {
        return node.context();
    }

    /** The id of this member. */
    String self() {
        return context().directory().self();
    }

    Set<String> members() {
        return context().directory().members();
    }

    /** A value that changes when other nodes, types or declarations take part. */
    Object nodes() {
        ClusterView view = context().directory().view();
        return view.members().stream()
                .collect(Collectors.toMap(
                        member -> member,
                        member -> List.of(
                                view.stateOf(member),
                                Optional.ofNullable(view.facts().get(member)).map(NodeFacts::types))));
    }

    /** The newest list of active nodes that this node knows. */
    Group list() {
        return Objects.requireNonNull(context().guard().standing()).row();
    }

    /** Whether this node is listed and has its lease, and has repaired the map since it last lost a member. */
    boolean isActive() {
        return context().leases().isAdmitted()
                && !context().leases().lease().isOver()
                && context().takeovers().beginRead(this::members).getAsBoolean();
    }

    /** Whether another node may still run the child of this record, and a take must wait for that. */
    boolean mayRunElsewhere(@Nullable ChildRecord record) {
        return record != null && rules.mayRunElsewhere(record, self()) && leaseWaitMillis(record) > 0;
    }

    /** After a merge, a record with the lease of this process names it by an earlier id. */
    private long leaseWaitMillis(ChildRecord record) {
        ShortLeases.Own own = leases().own();
        boolean isOwn = own != null && own.id().equals(LeasePromise.leaseOf(record));
        return isOwn && node.hosted(record.name()) == null ? 0 : leases().waitMillis(record);
    }

    /** How long a dropped node may still run the child. Nobody can tell the host of an unreadable one. */
    long waitMillis(ChildRecord record) {
        if (!record.unreadable() && !rules.mayRunElsewhere(record, self())) {
            return 0;
        }
        long byLease = leaseWaitMillis(record);
        return LeasePromise.holdsAlone(record)
                ? byLease
                : Math.min(byLease, context().takeovers().waitMillis(rules.holdMillis(record)));
    }

    boolean holdsLeaseOf(ChildRecord record) {
        return context().guard().permitOf(record).getAsBoolean();
    }

    ShortLeases leases() {
        return context().leases().shortLeases();
    }

    /** Copies a change into the map, unless this node is a standby, whose map nobody reads. */
    CompletableFuture<Outcome> publish(@Nullable ChildRecord likely, ChildRecord record) {
        return context().leases().isAdmitted() || !isStandbyAlone()
                ? hints.publish(likely, record)
                : CompletableFuture.completedFuture(Outcome.of(false, null));
    }

    /** Lets the entry of a child that follows its row give way to the valid record. A large one that sleeps needs no copy for that. */
    CompletableFuture<Outcome> overrule(ChildRecord entry, ChildRecord valid) {
        return valid.phase() == Phase.PASSIVE && RowRules.keepsStateInRow(valid) && !needsEntry(valid)
                ? hints.drop(entry)
                : hints.overrule(entry, valid);
    }

    private boolean isStandbyAlone() {
        return !Objects.requireNonNull(context().guard().standing()).isListed()
                && !context().directory().knowsActiveNode();
    }

    /** Whether a change of this child goes on without the map. Its callers then do not use that either, or it may hang. */
    boolean skipsMap(ChildRecord record) {
        return leases().mapMayHang()
                || (LeasePromise.leaseOf(record) != null && leases().situation().direct());
    }

    /** Completes when the map has the change of a child, or this time is over. */
    CompletableFuture<?> awaitMap(ChildRecord record, long millis, CompletableFuture<?> change) {
        return change.isDone() || skipsMap(record)
                ? CompletableFuture.completedFuture(true)
                : context().threads().timer().within(millis, change);
    }

    long lowestIncarnation() {
        return context().takeovers().lowestIncarnation(context().time().epochMillis());
    }

    /** Whether the tombstone with this incarnation, from this time, may be deleted when it has expired. */
    boolean mayForget(long incarnation, long removedAt) {
        return context().takeovers().mayForget(incarnation, removedAt);
    }

    /** One key from each partition. */
    Set<Object> allPartitions() {
        return context().directory().partitions().keysWhere((partition, owner) -> true);
    }

    /** One key from each partition that this node coordinates. */
    Set<Object> ownPartitions() {
        ClusterView view = context().directory().view();
        return context()
                .directory()
                .partitions()
                .keysWhere((partition, owner) -> view.self().equals(view.coordinatorOf(partition, owner)));
    }

    /** Asks all listed nodes. Completes with the term in which no node can run the child any more, for each that has one. */
    CompletableFuture<List<Optional<Long>>> termsWithoutHost(List<ChildRecord> records) {
        CompletableFuture<List<Optional<Long>>> terms = new CompletableFuture<>();
        long term = context().takeovers().term(); // if it ends before the question, the database refuses the take
        Map<String, Long> incarnations =
                records.stream().collect(Collectors.toMap(ChildRecord::name, ChildRecord::incarnation, Math::min));
        context()
                .threads()
                .control()
                .execute(() -> node.findEnded(incarnations, ended -> {
                    Set<String> members = members();
                    terms.complete(records.stream()
                            .map(record -> ended.contains(record.name())
                                            && !members.contains(record.host())
                                            && waitMillis(record) == 0
                                    ? Optional.of(term)
                                    : Optional.<Long>empty())
                            .toList());
                }));
        return context().threads().timer().limit(terms, context().takeovers().promiseMillis());
    }
}
