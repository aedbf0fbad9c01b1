package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The programs of both {@link Tenants} for one kind of entity or listener, shuffled into one order. */
record Pair(Kind kind, List<Move> moves) {

    private static final List<Kind> KINDS = List.of(
            Kind.DURABLE_ENTITY,
            Kind.DURABLE_ENTITY_ANNOTATED,
            Kind.TRANSACTIONAL_ENTITY,
            Kind.TRANSACTIONAL_ENTITY,
            Kind.TRANSACTIONAL_ENTITY_ANNOTATED,
            Kind.TRANSACTIONAL_ENTITY_ANNOTATED,
            Kind.TRANSACTIONAL_LISTENER,
            Kind.LISTENER);

    /** It is odd, so the event of this step has a name. */
    private static final int LAST_ID = 9;

    enum Caller {
        /** The thread that both tenants use in turn. */
        SAME_THREAD,
        OTHER_THREAD,
        /** A thread that has lost the tenant tries the step first. */
        AFTER_THREAD_WITHOUT_TENANT
    }

    record Move(String tenant, Step step, Caller caller) {

        String otherTenant() {
            return Tenants.BOTH.get(1 - Tenants.BOTH.indexOf(tenant));
        }
    }

    static Pair of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        List<Queue<Move>> waiting = new ArrayList<>();
        for (String tenant : Tenants.BOTH) {
            Queue<Move> own = new ArrayDeque<>();
            for (Step step : Generator.program(random.nextLong(), List.of(kind))
                    .withoutLastingEndings()
                    .steps()) {
                own.add(new Move(tenant, besideAnother(kind, step), Caller.values()[random.nextInt(3)]));
            }
            waiting.add(own);
        }
        List<Move> moves = new ArrayList<>();
        while (!waiting.isEmpty()) {
            moves.add(waiting.get(random.nextInt(waiting.size())).remove());
            waiting.removeIf(Queue::isEmpty);
        }
        Tenants.BOTH.forEach(tenant -> moves.add(new Move(tenant, lastStep(kind), Caller.SAME_THREAD)));
        return new Pair(kind, List.copyOf(moves));
    }

    /** Both tenants have one clock, and all pairs have one listener. */
    private static Step besideAnother(Kind kind, Step step) {
        return kind.isListener() || step.then() == Then.WAIT_AN_HOUR ? step.with(Then.STAY) : step;
    }

    /** Shows what the other tenant has done since, also to the messages that wait for their hour. */
    private static Step lastStep(Kind kind) {
        if (kind.isListener()) {
            return Step.of(LAST_ID, Work.MESSAGE, Effect.PUBLISH);
        }
        return kind.isTransactional()
                ? Step.of(LAST_ID, Work.CALL, Effect.PUBLISH).with(Then.WAIT_AN_HOUR)
                : Step.of(LAST_ID, Work.CALL);
    }

    Program programOf(String tenant) {
        return new Program(
                kind,
                moves.stream()
                        .filter(move -> move.tenant().equals(tenant))
                        .map(Move::step)
                        .toList());
    }

    @Override
    public String toString() {
        return moves.stream()
                .map(move -> "\n    " + move.tenant() + ", " + move.caller() + ", " + move.step())
                .collect(Collectors.joining());
    }
}
