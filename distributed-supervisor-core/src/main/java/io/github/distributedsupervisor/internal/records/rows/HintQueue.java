package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.support.Futures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Limits the copies of a child's record that are on their way into the map. A child goes on without the answer of a
 * slow member, and each copy would stay in the heaps of both members until that answer comes. So further copies wait
 * here, where a later one takes the place of an earlier one. Any thread.
 */
final class HintQueue {

    /** More than one, so that a lost answer does not hold up the next change. */
    static final int MOST_UNDER_WAY = 2;

    private final RowRules rules;
    private final Map<String, Line> lines = new HashMap<>();

    private record Copy(ChildRecord record, Supplier<CompletionStage<Outcome>> put, CompletableFuture<Outcome> end) {}

    private static final class Line {
        final Queue<Copy> waiting = new ArrayDeque<>();
        int underWay;
    }

    HintQueue(RowRules rules) {
        this.rules = rules;
    }

    /** Puts a record when it has its turn. One that is overtaken before is refused, as the map would refuse it. */
    CompletableFuture<Outcome> add(ChildRecord record, Supplier<CompletionStage<Outcome>> put) {
        Copy copy = new Copy(record, put, new CompletableFuture<>());
        admit(copy).forEach(Runnable::run);
        return copy.end();
    }

    /** Returns what must be done without the lock. */
    private synchronized List<Runnable> admit(Copy copy) {
        Line line = lines.computeIfAbsent(copy.record().name(), name -> new Line());
        if (line.underWay < MOST_UNDER_WAY) {
            line.underWay++;
            return List.of(() -> send(copy));
        }
        for (Copy other : line.waiting) {
            if (ChildRecord.same(other.record(), copy.record())) {
                return List.of(() -> Futures.passOn(other.end(), copy.end()));
            }
            if (rules.isAhead(other.record(), copy.record())) {
                return List.of(() -> refuse(copy, other));
            }
        }
        List<Runnable> refusals = new ArrayList<>();
        line.waiting.removeIf(
                other -> rules.isAhead(copy.record(), other.record()) && refusals.add(() -> refuse(other, copy)));
        line.waiting.add(copy);
        return refusals;
    }

    private void send(Copy copy) {
        CompletableFuture<Outcome> answer = Futures.answerOf(copy.put());
        String name = copy.record().name();
        var unused = answer.whenCompleteAsync((outcome, failure) -> next(name).run(), Runnable::run);
        Futures.passOn(answer, copy.end());
    }

    private synchronized Runnable next(String name) {
        Line line = Objects.requireNonNull(lines.get(name));
        if (!line.waiting.isEmpty()) {
            Copy first = line.waiting.remove();
            return () -> send(first);
        }
        if (--line.underWay == 0) {
            lines.remove(name);
        }
        return () -> {};
    }

    private static void refuse(Copy earlier, Copy later) {
        earlier.end().complete(Outcome.of(false, later.record()));
    }
}
