package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.placement.decisions.Action;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.LocalChild;
import io.github.distributedsupervisor.internal.placement.decisions.OverdueClaims;
import io.github.distributedsupervisor.internal.placement.decisions.PoisonSuspects;
import io.github.distributedsupervisor.internal.placement.decisions.ReconcileInput;
import io.github.distributedsupervisor.internal.placement.decisions.Reconciler;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordUpkeep;
import io.github.distributedsupervisor.internal.support.Settings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks one slice of the {@link WorkQueue}: reads its records, decides, and has the differences repaired. */
final class Pass {

    /** A sleeping child wakes this many sweeps before its run. */
    private static final int SWEEPS_AHEAD = 2;

    private final ReconcileLoop.Parts parts;
    private final NodeContext context;
    private final NodeDirectory directory;
    private final Checks checks;
    private final WorkQueue.Slice slice;
    private final Layout layout;
    private final long sweepMillis;
    private final Long beganMillis;
    private final List<LocalChild> children;
    /** The names of the slice, and all that are or were in its partitions. */
    private final Set<String> names;

    private final List<ChildRecord> coordinated = new ArrayList<>();
    private final List<ChildRecord> hosted = new ArrayList<>();

    /** Notes the children of this node, which must happen before their records are read. */
    Pass(NodeContext context, ReconcileLoop.Parts parts, WorkQueue.Slice slice, Layout layout) {
        this.context = context;
        this.parts = parts;
        this.directory = context.directory();
        this.checks = parts.checks();
        this.slice = slice;
        this.layout = layout;
        this.sweepMillis = context.settings().sweepInterval().toMillis();
        this.beganMillis = context.time().millis();
        this.names = new HashSet<>(slice.names());
        if (!slice.partitions().isEmpty()) {
            BitSet partitions = new BitSet();
            slice.partitions().forEach(partitions::set);
            parts.host().eachChild(child -> {
                if (partitions.get(child.partition(directory.partitions()))) {
                    names.add(child.name);
                }
            });
        }
        this.children = parts.host().snapshot(names);
    }

    private Set<Integer> ownPartitions() {
        Set<Integer> own = new TreeSet<>(slice.partitions());
        own.retainAll(layout.mine());
        return own;
    }

    /** Blocks. */
    List<ChildRecord> read() {
        Set<Integer> own = ownPartitions();
        List<ChildRecord> records = new ArrayList<>();
        if (!own.isEmpty()) {
            records.addAll(context.lookup().inPartitions(directory.partitions().keysOf(own)));
        }
        Set<String> others = new HashSet<>(names);
        records.forEach(record -> others.remove(record.name()));
        records.addAll(context.lookup().named(others));
        return records;
    }

    /**
     * Tells all parts that follow the records what was read.
     *
     * @param view must be taken after the read: a record may already name a node that has just joined
     * @return whether the decisions need the suspects of the whole cluster
     */
    boolean see(List<ChildRecord> records, ClusterView view, ReconcileLoop.RecordListener listener) {
        Set<String> here = children.stream().map(LocalChild::name).collect(Collectors.toSet());
        Map<String, ChildRecord> byName = new HashMap<>();
        for (ChildRecord record : records) {
            byName.put(record.name(), record);
            if (layout.mine().contains(directory.partitions().partitionOf(record.name()))) {
                coordinated.add(record);
            }
            // a child that has come since the snapshot only looks as if it were missing
            boolean isNew = !names.contains(record.name()) && parts.host().find(record.name()) != null;
            if (here.contains(record.name()) || (record.hostedBy(view.self()) && !isNew)) {
                hosted.add(record);
            }
        }
        names.addAll(byName.keySet());
        checks.queue.checked(names, slice); // before the next names, which are not read if another node has them now
        slice.partitions().forEach(partition -> names.addAll(parts.taken().in(partition)));
        seeMissing(byName);
        parts.unreadable().see(names, coordinated);
        listener.see(names, coordinated, hosted);
        parts.assignments().see(coordinated, view);
        parts.host()
                .catalog()
                .coordinates(
                        names,
                        coordinated,
                        record -> !view.alive(record.host()),
                        record -> ChildDescriptions.statusOf(
                                record,
                                record.host() != null && !context.directory().hasLivingHolder(record),
                                () -> view));
        parts.auditor().see(slice.partitions(), ownPartitions(), coordinated, view);
        return coordinated.stream().anyMatch(record -> record.underSuspicion() && !view.alive(record.host()));
    }

    private void seeMissing(Map<String, ChildRecord> records) {
        boolean known = parts.taken().anyMissing();
        Set<String> missing =
                parts.taken().see(names, records, layout.mine()::contains, beganMillis, directory.epochMillis());

        checks.names(missing, sweepMillis);
        // an audit tells their hosts to write them again
        checks.partitions(
                missing.stream().map(directory.partitions()::partitionOf).collect(Collectors.toSet()),
                sweepMillis,
                WorkQueue.Urgency.SOON);
        if (!missing.isEmpty() && !known) {
            checks.all(); // somebody may have cleared the map
        }
    }

    /** @param suspects the records of all children that may have killed a node, if {@link #see} has asked for them */
    void decide(ClusterView view, List<ChildRecord> suspects, OverdueClaims overdueClaims) {
        Settings settings = context.settings();
        long now = context.time().millis();
        Set<String> overdue = overdueClaims.find(names, coordinated, hosted, now);
        ReconcileInput input = new ReconcileInput(
                view,
                coordinated,
                hosted,
                children,
                parts.moves().moving(),
                overdue,
                context.time().epochMillis(),
                new ReconcileInput.Limits(
                        settings.stableAfter().toMillis(),
                        parts.moves().mostDecided(),
                        RecordUpkeep.TOMBSTONE_MILLIS,
                        settings.minResidency().toMillis(),
                        SWEEPS_AHEAD * sweepMillis,
                        sweepMillis),
                new PoisonSuspects(
                        parts.lost().hostsOf(coordinated, view), parts.lost().deathsWith(suspects), suspects));
        List<Action> actions = Reconciler.decide(
                input, (name, millis) -> checks.queue.addName(name, now + millis, WorkQueue.Urgency.SOON));
        for (ChildRecord record : coordinated) {
            if (overdue.contains(record.name()) && view.alive(record.host()) && !record.hostedBy(view.self())) {
                // its host may not know of the child, and learns of it from an audit
                checks.partitions(
                        List.of(directory.partitions().partitionOf(record.name())),
                        sweepMillis,
                        WorkQueue.Urgency.SOON);
            }
        }
        parts.runner().run(actions, input);
    }
}
