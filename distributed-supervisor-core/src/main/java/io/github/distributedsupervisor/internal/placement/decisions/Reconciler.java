package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares the records with the members and the local children, and returns the actions that remove the differences. A
 * pure function, so it can be tested in a simulation.
 */
public final class Reconciler {

    /** After this time a claim or start is overdue. */
    public static final long OVERDUE_MILLIS = 1_500;
    /** Claims and moves wait for their turn, and ask for a check when they fail. This check is only a fallback. */
    public static final int PACED_SWEEPS = 5;
    /** Whether a suspect may start also depends on children of other coordinators. */
    private static final long SUSPECT_MILLIS = 250;

    /** Longer than the time between two steps of a rolling update. */
    private static final long DEPLOYMENT_STEP_MILLIS = 120_000;

    private static final long SOONEST_MILLIS = 50;

    /** Gets the names about which there may be something to do later, even if no record and no member changes. */
    public interface Later {

        /** May be called several times for a name; the earliest time counts. */
        void check(String name, long afterMillis);
    }

    private Reconciler() {}

    /** The actions for this node, in any order. Empty when there are no differences. */
    public static List<Action> decide(ReconcileInput input) {
        return decide(input, (name, afterMillis) -> {});
    }

    /** Like {@link #decide(ReconcileInput)}, and also says when to decide again. */
    public static List<Action> decide(ReconcileInput input, Later later) {
        List<Action> actions = new ArrayList<>();
        decideAsHost(input, actions);
        actions.forEach(action -> later.check(action.name(), soon(input)));
        for (LocalChild child : input.children()) {
            if (!child.settled()) {
                later.check(child.name(), soon(input));
            }
        }
        for (ChildRecord record : input.hosted()) {
            if (record.phase() == Phase.STARTING) {
                later.check(record.name(), soon(input));
            }
        }
        decideAsCoordinator(input, actions, later);
        return actions;
    }

    private static long soon(ReconcileInput input) {
        return Math.min(OVERDUE_MILLIS, input.limits().sweepMillis());
    }

    /**
     * When to decide about a record again; null for not before it changes.
     *
     * @param action what was decided about it
     */
    private static @Nullable Long againAfter(
            ReconcileInput input, ChildRecord record, @Nullable Action action, Placer placer) {
        if (action instanceof Action.Assign
                || action instanceof Action.RequestRelease
                || input.moving().contains(record.name())) {
            return PACED_SWEEPS * input.limits().sweepMillis();
        }
        if (action == null && record.spec().notes().suspended() && record.phase() != Phase.STOPPING) {
            return null;
        }
        boolean lost = record.host() != null && !input.view().alive(record.host());
        if (lost && record.underSuspicion() && placer.choose(record.spec(), null) != null) {
            return SUSPECT_MILLIS;
        }
        return switch (record.phase()) {
            case STARTING, RELEASED, STOPPING, UNREADABLE -> Long.valueOf(soon(input));
            case PASSIVE -> action != null ? Long.valueOf(soon(input)) : untilItIsDue(input, record);
            case RUNNING, RESTARTING -> lost ? Long.valueOf(soon(input)) : null;
            case QUARANTINED, REMOVED -> null;
        };
    }

    private static @Nullable Long untilItIsDue(ReconcileInput input, ChildRecord record) {
        if (record.expiresAt() != RunPlanner.NEVER) {
            return record.expiresAt() - input.now();
        }
        long wakesAt = record.wakesAt();
        return wakesAt == RunPlanner.NEVER ? null : wakesAt - input.limits().wakeAheadMillis() - input.now();
    }

    /** For how long a child that belongs elsewhere has to stay at least. */
    private static long mustStayMillis(ReconcileInput input, ChildRecord record) {
        ReconcileInput.Limits limits = input.limits();
        long left = Math.max(
                limits.stableAfterMillis() - input.view().stableMillis(),
                record.history().movedAt() + limits.minResidencyMillis() - input.now());
        return left > 0 ? Math.max(SOONEST_MILLIS, left) : PACED_SWEEPS * limits.sweepMillis();
    }

    private static void decideAsHost(ReconcileInput input, List<Action> actions) {
        Map<String, LocalChild> children = new HashMap<>();
        for (LocalChild child : input.children()) {
            children.put(child.name(), child);
        }
        for (ChildRecord record : input.hosted()) {
            LocalChild child = children.remove(record.name());
            if (child != null) {
                decideAboutChild(input.view(), record, child, actions);
            } else if (record.hostedBy(input.view().self())) {
                decideAboutMissingChild(input, record, actions);
            }
        }
        for (LocalChild child : children.values()) {
            if (child.settled()) {
                actions.add(new Action.RewriteRecord(child.name(), child.incarnation()));
            }
        }
    }

    private static void decideAboutChild(ClusterView view, ChildRecord record, LocalChild child, List<Action> actions) {
        if (!child.settled() || record.unreadable()) {
            return;
        }
        if (isInstanceOf(record, child, view.self())) {
            if (record.revision() < child.revision()) { // the record comes from a backup that missed the last changes
                actions.add(new Action.RewriteRecord(child.name(), child.incarnation()));
            }
            return;
        }
        boolean runs = record.phase() == Phase.RUNNING || record.phase() == Phase.RESTARTING;
        if (runs && record.hostedBy(view.self()) && record.incarnation() > child.incarnation()) {
            actions.add(new Action.ContinueAs(record));
        } else if (record.incarnation() < child.incarnation() && record.live()) {
            // the record comes from a backup that missed the claim of this child, or was read too early
            actions.add(new Action.RewriteRecord(child.name(), child.incarnation()));
        } else if (record.revision() >= child.revision() || record.incarnation() > child.incarnation()) {
            actions.add(new Action.StopObsolete(child.name(), child.incarnation()));
        }
    }

    private static boolean isInstanceOf(ChildRecord record, LocalChild child, String self) {
        return record.hostedBy(self) && record.incarnation() == child.incarnation();
    }

    private static void decideAboutMissingChild(ReconcileInput input, ChildRecord record, List<Action> actions) {
        boolean justClaimed =
                record.phase() == Phase.STARTING && !input.overdue().contains(record.name());
        if (justClaimed) {
            return; // the claim has just been written, and the start follows
        }
        if (record.phase() == Phase.STOPPING) {
            actions.add(new Action.Remove(record));
        } else if (input.view().ready(input.view().self())) {
            actions.add(new Action.StartAnew(record));
        } else if (!input.view().readyNodes().isEmpty()) {
            actions.add(new Action.HandOff(record));
        } // otherwise this is the last node, which has already saved a newer record of the child
    }

    private static void decideAsCoordinator(ReconcileInput input, List<Action> actions, Later later) {
        Placer placer = new Placer(input.view());
        PoisonCheck poisonCheck = new PoisonCheck(
                input.view(), input.suspects(), input.now(), record -> placer.choose(record.spec(), null) != null);
        int moves = input.moving().size();
        for (ChildRecord record : input.coordinated()) {
            Action action = decideAboutRecord(input, record, moves, placer, poisonCheck, later);
            Long again = againAfter(input, record, action, placer);
            if (again != null) {
                later.check(record.name(), again);
            }
            if (action != null) {
                actions.add(action);
            }
            if (action instanceof Action.RequestRelease || (action != null && record.phase() == Phase.RELEASED)) {
                moves++;
            }
        }
    }

    private static @Nullable Action decideAboutRecord(
            ReconcileInput input, ChildRecord record, int moves, Placer placer, PoisonCheck poisonCheck, Later later) {
        return switch (record.phase()) {
            case REMOVED -> {
                boolean expired =
                        input.now() - record.changedAt() > input.limits().tombstoneMillis()
                                && !record.hasReceipts(input.now()); // a merge can add later ones
                yield expired ? new Action.Forget(record) : null;
            }
            case QUARANTINED, UNREADABLE -> null; // nothing to do until a request or a repair
            case PASSIVE -> decideAboutSleeping(input, record);
            case RELEASED -> decideAboutReleased(input, record, placer);
            case STARTING, RUNNING, RESTARTING, STOPPING -> {
                String host = record.host();
                yield host == null || !input.view().alive(host)
                        ? decideAboutUnhosted(record, placer, poisonCheck)
                        : decideAboutHosted(input, record, host, moves, placer, later);
            }
        };
    }

    private static @Nullable Action decideAboutSleeping(ReconcileInput input, ChildRecord record) {
        if (record.expiresAt() <= input.now()) {
            return new Action.Remove(record);
        }
        return record.wakesAt() <= input.now() + input.limits().wakeAheadMillis() ? new Action.Wake(record) : null;
    }

    private static @Nullable Action decideAboutReleased(ReconcileInput input, ChildRecord record, Placer placer) {
        String target = record.target();
        if (input.view().ready(target) && !input.overdue().contains(record.name())) {
            return new Action.Assign(record, Objects.requireNonNull(target), false);
        }
        return input.view().endsWithoutNode(record.spec()) ? new Action.Remove(record) : assign(record, placer, false);
    }

    private static @Nullable Action decideAboutUnhosted(ChildRecord record, Placer placer, PoisonCheck poisonCheck) {
        if (record.phase() == Phase.STOPPING || record.spec().restart() == Restart.TEMPORARY) {
            return new Action.Remove(record);
        }
        return switch (poisonCheck.of(record)) {
            case START -> assign(record, placer, true);
            case SUSPECT -> new Action.Suspect(record, Objects.requireNonNull(poisonCheck.ranMillis(record)));
            case WAIT -> null;
            case QUARANTINE -> new Action.Quarantine(record);
        };
    }

    private static @Nullable Action assign(ChildRecord record, Placer placer, boolean hostDied) {
        String node = placer.chooseAfter(record.spec(), hostDied ? record.host() : record.target());
        if (node == null) {
            return null;
        }
        placer.moved(null, node);
        return new Action.Assign(record, node, hostDied);
    }

    private static @Nullable Action decideAboutHosted(
            ReconcileInput input, ChildRecord record, String host, int moves, Placer placer, Later later) {
        ClusterView view = input.view();
        boolean movable = record.phase() == Phase.RUNNING || record.phase() == Phase.RESTARTING;
        if (!movable || input.moving().contains(record.name())) {
            return null;
        }
        String better = placer.choose(record.spec(), host);
        if (better == null) {
            // no ready node can run the child; its required node may be the host, which is shutting down
            boolean leaves = view.stateOf(host) == NodeState.EVICTING && placer.anyReady();
            return leaves ? new Action.RequestRelease(record, host, null) : null;
        }
        if (better.equals(host)) {
            return null;
        }
        boolean yields = view.ready(host)
                && view.warmsUp(host)
                && view.serves(better)
                && !FailedStarts.keepsItsNode(record, input.view(), input.now());
        if (!yields && !mayMove(input, record, host, moves)) {
            later.check(record.name(), mustStayMillis(input, record));
            return null;
        }
        placer.moved(host, better);
        return new Action.RequestRelease(record, host, better);
    }

    /**
     * Whether a child may move if the only reason is balance. It must stay while a node is shutting down, because the
     * children of that node already move. It must also stay during a rolling update, and for some time after its last
     * move.
     */
    private static boolean mayMoveForBalance(ReconcileInput input, ChildRecord record, int moves) {
        ReconcileInput.Limits limits = input.limits();
        return input.view().stableMillis() >= limits.stableAfterMillis()
                && moves < limits.maxConcurrentMoves()
                && hasStayed(input, record)
                && !FailedStarts.keepsItsNode(record, input.view(), input.now())
                && !input.view().anyLeaves()
                && !isDeploying(input.view());
    }

    /** Each further step would change the partitions again, and move the same children. */
    private static boolean isDeploying(ClusterView view) {
        return view.stableMillis() < DEPLOYMENT_STEP_MILLIS && view.builds().shareTraffic();
    }

    private static boolean hasStayed(ReconcileInput input, ChildRecord record) {
        return input.now() - record.history().movedAt() >= input.limits().minResidencyMillis();
    }

    private static boolean mayMove(ReconcileInput input, ChildRecord record, String host, int moves) {
        ClusterView view = input.view();
        return switch (view.stateOf(host)) {
            case READY -> !view.factsOf(host).runs(record.spec().type()) || mayMoveForBalance(input, record, moves);
            case DRAINING -> false; // a move takes much longer while Hazelcast migrates the partitions
            case EVICTING, RESTING -> true;
            case ABSENT, HANGING -> false;
        };
    }
}
