package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.programs.Pair.Caller;
import io.github.distributedsupervisor.boot.programs.Pair.Move;
import io.github.distributedsupervisor.boot.programs.StarterRunner.Subject;
import io.github.distributedsupervisor.exception.OtherTenantException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Carries out a {@link Pair}. Both tenants use one id, from which their keys and names follow. */
final class PairPlay {

    private record Side(Program program, Script script, Subject subject, List<Map<Aspect, Object>> run) {}

    private final StarterRunner runner;
    private final Pair pair;
    private final String id = UUID.randomUUID().toString();
    private final Map<String, Side> sides = new HashMap<>();

    PairPlay(StarterRunner runner, Pair pair) {
        this.runner = runner;
        this.pair = pair;
    }

    /** Returns what each tenant has seen, as {@link Runner#run(Program)} does. */
    Map<String, List<Map<Aspect, Object>>> run() {
        Tenants.BOTH.forEach(tenant -> Tenants.runAs(tenant, () -> open(tenant)));
        Map<Aspect, Object> seen = new EnumMap<>(Aspect.class);
        try {
            for (Move move : pair.moves()) {
                seen = new EnumMap<>(Aspect.class);
                sides.get(move.tenant()).run().add(seen);
                takeBesideJam(move, seen);
            }
            sides.forEach((tenant, side) -> Tenants.runAs(tenant, side.subject()::close));
        } catch (RuntimeException e) {
            seen.clear();
            seen.put(Aspect.TROUBLE, e.toString());
        }
        Map<String, List<Map<Aspect, Object>>> runs = new HashMap<>();
        sides.forEach((tenant, side) -> runs.put(tenant, side.run()));
        return runs;
    }

    private void open(String tenant) {
        Program program = pair.programOf(tenant);
        Script script = new Script(id, program.steps().get(0));
        sides.put(tenant, new Side(program, script, runner.subjectOf(program, script), new ArrayList<>()));
    }

    private void takeBesideJam(Move move, Map<Aspect, Object> seen) {
        Side side = sides.get(move.tenant());
        Step step = move.step();
        // the step replaces the first name, and cancels the second
        String name = id + step.id() + ".1" + (move.tenant().equals(Tenants.BOTH.get(0)) ? "" : "!");
        Jam jam = new Jam(runner, pair.kind(), sides.get(move.otherTenant()).script());
        Tenants.runAs(move.otherTenant(), () -> jam.begin(name));
        if (move.caller() == Caller.AFTER_THREAD_WITHOUT_TENANT) {
            onOtherThread(null, () -> tryWithoutTenant(side, step, name));
        }
        Runnable take = () -> runner.take(side.program(), side.script(), side.subject(), step, seen);
        if (move.caller() == Caller.OTHER_THREAD) {
            onOtherThread(move.tenant(), take);
        } else {
            Tenants.runAs(move.tenant(), take);
        }
        Tenants.runAs(move.otherTenant(), jam::clear);
    }

    /** An effect of these tries would differ from the model, or keep the {@link Jam} from arriving. */
    private void tryWithoutTenant(Side side, Step step, String name) {
        DistributedSupervisor supervisor = runner.context().getBean(DistributedSupervisor.class);
        Script.Cue cue = new Script.Cue(step);
        side.script().cue = cue;
        requireRefusal("a cancellation", () -> supervisor.events().cancel(name));
        requireRefusal(
                "a replacement", () -> supervisor.events().named(name).publish(new Listeners.Happened(id, "lost")));
        if (side.subject() instanceof ChildSubject child) {
            requireRefusal("the step", () -> child.trigger(step));
            requireRefusal("a termination", () -> supervisor.terminateChild(child.name()));
        }
        if (cue.attempts.get() > 0) {
            throw new IllegalStateException("the step has run without a tenant");
        }
    }

    private static void requireRefusal(String what, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            if (e instanceof OtherTenantException || e.getCause() instanceof OtherTenantException) {
                return;
            }
            throw e;
        }
        throw new IllegalStateException(what + " without a tenant was not refused");
    }

    private static void onOtherThread(@Nullable String tenant, Runnable work) {
        CompletableFuture.runAsync(
                        () -> Tenants.runAs(tenant, work), task -> new Thread(task, "program-caller").start())
                .join();
    }
}
