package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.internal.support.Time;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BulkStartLimitTest {

    private static final ChildRef STARTED = (ChildRef) Proxy.newProxyInstance(
            ChildRef.class.getClassLoader(), new Class<?>[] {ChildRef.class}, (ref, method, arguments) -> null);
    private static final Duration FAST = Duration.ofMillis(900);
    private static final Duration SLOW = Duration.ofSeconds(2);

    private Duration now = Duration.ZERO;
    private final Queue<CompletableFuture<ChildRef>> underWay = new ArrayDeque<>();
    private final Queue<Runnable> continuations = new ArrayDeque<>();

    private static List<ChildSpec> specs(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> ChildSpec.of("any").name("c" + i))
                .toList();
    }

    private void goOn() {
        for (Runnable next = continuations.poll(); next != null; next = continuations.poll()) {
            next.run();
        }
    }

    private CompletableFuture<List<StartResult>> run(
            int count,
            ToIntFunction<String> partitionOf,
            Function<ChildSpec, CompletableFuture<ChildRef>> start,
            Executor executor) {
        Time time = new Time() {
            @Override
            public long epochMillis() {
                return millis();
            }

            @Override
            public long nanos() {
                return now.toNanos();
            }
        };
        return new BulkStart(specs(count), partitionOf, start, () -> {}, executor, time, Duration.ofSeconds(30)).run();
    }

    private CompletableFuture<ChildRef> begin(ChildSpec spec) {
        CompletableFuture<ChildRef> start = new CompletableFuture<>();
        underWay.add(start);
        return start;
    }

    /** Ends all starts that are in progress, after a time. Returns how many there were. */
    private int endAfter(Duration time) {
        now = now.plus(time);
        int count = underWay.size();
        for (int i = 0; i < count; i++) {
            underWay.remove().complete(STARTED);
            goOn();
        }
        return count;
    }

    @Test
    void slowStartsKeepTheFirstLimit() {
        CompletableFuture<List<StartResult>> done = run(1_000, name -> 0, this::begin, continuations::add);

        assertThat(Stream.of(SLOW, SLOW, SLOW, SLOW).map(this::endAfter)).containsExactly(256, 256, 256, 232);
        assertThat(done.join()).hasSize(1_000);
    }

    @Test
    void fastStartsRaiseLimitUntilTheyGetSlow() {
        CompletableFuture<List<StartResult>> done = run(4_200, name -> 0, this::begin, continuations::add);

        assertThat(Stream.of(FAST, FAST, FAST, FAST, SLOW, SLOW, SLOW).map(this::endAfter))
                .containsExactly(256, 490, 954, 1_024, 1_024, 256, 196);
        assertThat(done.join()).hasSize(4_200);
    }

    @Test
    void nextStartsBeginWhenQuarterHasEnded() {
        run(1_000, name -> 0, this::begin, Runnable::run);
        now = SLOW;

        for (int i = 0; i < 63; i++) {
            underWay.remove().complete(STARTED);
        }
        assertThat(underWay).hasSize(193);
        underWay.remove().complete(STARTED);
        assertThat(underWay).hasSize(256);
    }

    @Test
    void fastFailuresKeepTheFirstLimit() {
        run(1_000, name -> 0, this::begin, continuations::add);

        for (int i = 0; i < 512; i++) {
            underWay.remove().completeExceptionally(new IllegalStateException("as told"));
            goOn();
        }

        assertThat(underWay).hasSize(256);
    }

    @Test
    void survivesManyFailuresAtOnce() {
        CompletableFuture<List<StartResult>> done = run(
                20_000,
                name -> 0,
                spec -> {
                    throw new IllegalArgumentException(spec.name().orElseThrow());
                },
                continuations::add);
        goOn();
        assertThat(done.join())
                .hasSize(20_000)
                .allSatisfy(result -> assertThat(result.failure()).hasMessage(result.name()));
    }

    @Test
    void fullMailboxDelaysStartInsteadOfFailing() {
        CompletableFuture<List<StartResult>> done = run(
                1_000,
                name -> 0,
                spec -> {
                    if (underWay.size() == 10) {
                        throw new MailboxFullException("no room");
                    }
                    return begin(spec);
                },
                continuations::add);

        for (int round = 0; round < 100; round++) {
            assertThat(endAfter(round < 90 ? FAST : SLOW)).isEqualTo(10);
        }
        assertThat(done.join()).allMatch(StartResult::started);
    }

    @Test
    void survivesManyFailuresOnOneThread() {
        CompletableFuture<List<StartResult>> done = run(
                20_000,
                name -> 0,
                spec -> CompletableFuture.failedFuture(new IllegalStateException("closed")),
                Runnable::run);
        assertThat(done).isCompleted();
        assertThat(done.join()).hasSize(20_000);
    }

    @Test
    void childrenOfAPartitionStartTogether() {
        List<String> started = new ArrayList<>();
        CompletableFuture<List<StartResult>> done = run(
                6,
                name -> name.hashCode() % 2,
                spec -> {
                    started.add(spec.name().orElseThrow());
                    return CompletableFuture.failedFuture(new IllegalStateException("as told"));
                },
                Runnable::run);

        assertThat(started).containsSequence("c0", "c2", "c4").containsSequence("c1", "c3", "c5");
        assertThat(done.join()).extracting(StartResult::name).containsExactly("c0", "c1", "c2", "c3", "c4", "c5");
    }
}
