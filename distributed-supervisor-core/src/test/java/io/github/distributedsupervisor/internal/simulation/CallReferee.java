package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the calls of the counter. It knows each turn and the one before it, so the turns form a tree.
 *
 * <ul>
 *   <li>When a method runs: A plain call has not run before, anywhere. Among the turns before it are neither this call nor a later one of its thread.
 *   <li>When a caller gets an answer: It follows all answers that were given before the call began, and lies on one chain with all others. No turn of that chain belongs to a call whose caller was told that nothing was executed.
 * </ul>
 */
final class CallReferee {

    enum Kind {
        PLAIN,
        ONCE,
        READ
    }

    /** One call, and what has become of it. */
    static final class Call {
        final int number;
        final Kind kind;
        private final String thread;
        private final long known;
        private long firstRunAt = -1;
        private boolean refused;

        /** A reply or an exception; null until its caller has one. */
        @Nullable
        Object result;

        private Call(int number, Kind kind, String thread, long known) {
            this.number = number;
            this.kind = kind;
            this.thread = thread;
            this.known = known;
        }

        boolean isAnswered() {
            return result instanceof Reply.Answer;
        }

        @Override
        public String toString() {
            return kind + " call " + number + " of " + thread;
        }
    }

    private record Turn(int before, @Nullable Call call) {}

    private final Simulation simulation;
    private final List<Call> calls = new ArrayList<>();
    private final List<Turn> turns = new ArrayList<>(List.of(new Turn(-1, null)));
    private long lastAnswered;

    CallReferee(Simulation simulation) {
        this.simulation = simulation;
    }

    long answers() {
        return calls.stream().filter(Call::isAnswered).count();
    }

    Call begins(Kind kind, String thread) {
        Call call = new Call(calls.size(), kind, thread, lastAnswered);
        calls.add(call);
        simulation.trace(call, "begins");
        return call;
    }

    /** Returns the number of the new turn. */
    long runs(SimulatedProcess process, long before, long number) {
        Call call = calls.get((int) number);
        simulation.trace(process, "runs", call, "as turn", turns.size(), "after", before);
        check(call.kind != Kind.PLAIN || call.firstRunAt < 0, () -> "a plain call runs twice: " + call);
        long now = process.node().time().epochMillis();
        for (Call earlier : callsUpTo(before)) {
            // a node whose clock is far ahead takes a receipt for expired
            check(!earlier.equals(call) || mayHaveExpired(call), () -> "a call takes effect twice: " + call);
            check(
                    !earlier.thread.equals(call.thread) || earlier.number <= call.number || mayHaveExpired(call),
                    () -> "a call runs after a later one of its thread: " + call + " after " + earlier);
        }
        call.firstRunAt = call.firstRunAt < 0 ? now : call.firstRunAt;
        turns.add(new Turn((int) before, call));
        return turns.size() - 1L;
    }

    private boolean mayHaveExpired(Call call) {
        return call.firstRunAt >= 0
                && simulation.nodes().stream()
                        .anyMatch(
                                node -> node.time().epochMillis() >= call.firstRunAt + OnceMethod.SHORTEST.toMillis());
    }

    private List<Call> callsUpTo(long last) {
        List<Call> chain = new ArrayList<>();
        for (Turn turn = turns.get((int) last); turn.call() != null; turn = turns.get(turn.before())) {
            chain.add(turn.call());
        }
        return chain;
    }

    private boolean follows(long later, long earlier) {
        long each = later;
        while (each > earlier) {
            each = turns.get((int) each).before();
        }
        return each == earlier;
    }

    /** @param refused whether the caller is told that nothing was executed */
    void ends(Call call, Object result, boolean refused) {
        simulation.trace(
                call,
                "ends:",
                result instanceof Reply.Answer answer ? answer.payload().value(Account.CODEC) : result);
        check(call.result == null, () -> "a call has two results: " + call);
        call.result = result;
        call.refused = refused;
        if (result instanceof Reply.Answer answer) {
            answered(call, (Long) answer.payload().value(Account.CODEC));
        }
        for (Call each : callsUpTo(lastAnswered)) {
            check(!each.refused, () -> "a refused call has taken effect: " + each);
        }
    }

    private void answered(Call call, long turn) {
        check(
                call.kind == Kind.READ || call.equals(turns.get((int) turn).call()),
                () -> "a call has the answer of another one: " + call);
        check(
                follows(turn, call.known),
                () -> "an answer is outdated: " + call + " shows turn " + turn + ", but began after the answer of "
                        + call.known);
        check(
                follows(Math.max(turn, lastAnswered), Math.min(turn, lastAnswered)),
                () -> "the answers form no chain: turns " + turn + " and " + lastAnswered);
        lastAnswered = Math.max(turn, lastAnswered);
    }

    private void check(boolean holds, Supplier<String> message) {
        simulation.referee.check(holds, message);
    }
}
