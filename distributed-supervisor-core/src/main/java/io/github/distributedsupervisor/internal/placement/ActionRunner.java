package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.RecordRepair;
import io.github.distributedsupervisor.internal.placement.decisions.Action;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.ReconcileInput;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Carries out the actions that {@code Reconciler} has chosen for this node. */
public record ActionRunner(
        NodeContext context,
        ChildHost host,
        Checks checks,
        Coordinator coordinator,
        Claims claims,
        RecordRepair repair,
        PoisonRecords poisonRecords,
        Assignments assignments,
        Moves moves) {

    private static final long RETRY_MILLIS = 100;

    void run(List<Action> actions, ReconcileInput input) {
        if (context.threads().controlHangs()) {
            handOffUnstarted(actions);
            return;
        }
        List<Action.Assign> assigns = new ArrayList<>();
        ClusterView view = input.view();
        ReconcileInput.Limits limits = input.limits();
        for (Action action : actions) {
            if (action instanceof Action.Assign assign) {
                assigns.add(assign);
            } else if (action instanceof Action.RequestRelease request) {
                control().execute(() -> moves.add(request, view.serves(request.host()), limits));
            } else {
                control().execute(() -> run(action));
            }
        }
        if (!assigns.isEmpty()) {
            control().execute(() -> assignments.add(assigns, view));
        }
    }

    private Executor control() {
        return context.threads().control();
    }

    private void handOffUnstarted(List<Action> actions) {
        for (Action action : actions) {
            if (action instanceof Action.HandOff handOff) {
                withWhole(handOff.record(), Runnable::run, repair::handOff);
            }
        }
    }

    private void run(Action action) {
        if (action instanceof Action.StartAnew startAnew) {
            withWhole(startAnew.record(), control(), record -> {
                if (host.find(record.name()) == null && !host.isFenced(record)) {
                    claims.claimAgain(record);
                }
            });
        } else if (action instanceof Action.StopObsolete obsolete) {
            repair.stopObsolete(obsolete.name(), obsolete.incarnation());
        } else if (action instanceof Action.ContinueAs merged) {
            withWhole(merged.record(), control(), repair::continueAs);
        } else if (action instanceof Action.RewriteRecord rewrite) {
            repair.rewriteRecord(rewrite.name(), rewrite.incarnation());
        } else if (action instanceof Action.HandOff handOff) {
            withWhole(handOff.record(), control(), repair::handOff);
        } else if (action instanceof Action.Suspect suspect && maySuspect(suspect.record())) {
            Runnable check = () -> checks.names(List.of(suspect.name()), 0);
            withWhole(suspect.record(), control(), record -> poisonRecords.suspect(record, suspect.ranMillis(), check));
        } else if (action instanceof Action.Quarantine quarantine) {
            withWhole(quarantine.record(), control(), poisonRecords::quarantine);
        } else if (action instanceof Action.Wake sleeping) {
            coordinator.wakings.wakeForRun(sleeping.name());
        } else if (action instanceof Action.Remove remove) {
            if (remove.record().hasReceipts(context.time().epochMillis())) {
                withWhole(remove.record(), control(), claims::remove);
            } else {
                claims.remove(remove.record());
            }
        } else if (action instanceof Action.Forget forget && mayForget(forget.record())) {
            context.upkeep().purge(forget.record());
        }
    }

    private boolean mayForget(ChildRecord tombstone) {
        return context.takeovers().mayForget(tombstone.incarnation(), tombstone.changedAt());
    }

    private boolean maySuspect(ChildRecord record) {
        return context.claims().maySuspect(record, () -> claims.clearance(record) != null);
    }

    /**
     * Runs a step that needs the state and the arguments in a record. If the pass has read only an outline, reads
     * the record again and runs the step on the executor, unless the record has changed.
     */
    private void withWhole(ChildRecord record, Executor executor, Consumer<ChildRecord> step) {
        if (!record.isOutline()) {
            step.accept(record);
            return;
        }
        context.lookup()
                .read(record.name())
                .whenCompleteAsync(
                        (whole, failure) -> {
                            if (whole != null && ChildRecord.same(whole, record)) {
                                executor.execute(() -> step.accept(whole));
                            } else {
                                checks.names(List.of(record.name()), RETRY_MILLIS);
                            }
                        },
                        Runnable::run);
    }
}
