package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.SupervisorException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Keeps durable counters busy, with one caller for each. An answer that is not above the one before shows a lost call. */
final class Increments implements AutoCloseable {

    private final Map<Integer, Integer> answered = new ConcurrentHashMap<>();
    private final Queue<String> lost = new ConcurrentLinkedQueue<>();
    private final List<Thread> callers;
    private volatile boolean ended;

    /** The function increments a counter, and returns its value. */
    Increments(int counters, IntUnaryOperator increment) {
        callers = IntStream.range(0, counters)
                .mapToObj(counter -> new Thread(() -> call(counter, increment)))
                .toList();
        callers.forEach(Thread::start);
    }

    private void call(int counter, IntUnaryOperator increment) {
        while (!ended) {
            try {
                int value = increment.applyAsInt(counter);
                Integer before = answered.put(counter, value);
                if (before != null && value <= before) {
                    lost.add("counter " + counter + " answered " + value + " after " + before);
                }
            } catch (SupervisorException | UncheckedIOException e) { // a call without an answer promises nothing
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
    }

    /** Waits until each counter has answered again. */
    void awaitAnswers() {
        Map<Integer, Integer> before = Map.copyOf(answered);
        await().until(() -> IntStream.range(0, callers.size())
                .allMatch(counter -> answered.getOrDefault(counter, 0) > before.getOrDefault(counter, 0) + 2));
    }

    @Override
    public void close() {
        ended = true;
        await().until(() -> callers.stream().noneMatch(Thread::isAlive));
        System.out.println("SEEN increments="
                + answered.values().stream().mapToInt(each -> each).sum() + " lost=" + lost.size());
        assertThat(lost).isEmpty();
    }
}
