package io.github.distributedsupervisor.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.exception.MailboxFullException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BulkStartLimitTest {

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

    @Test
    void limitsStartsInProgress() {
        CompletableFuture<List<StartResult>> done = new BulkStart(
                        specs(1_000),
                        name -> 0,
                        spec -> {
                            CompletableFuture<ChildRef> start = new CompletableFuture<>();
                            underWay.add(start);
                            return start;
                        },
                        continuations::add)
                .run();
        int finished = 0;
        while (!done.isDone()) {
            assertThat(underWay).hasSize(Math.min(BulkStart.UNDER_WAY, 1_000 - finished));
            underWay.remove().completeExceptionally(new IllegalStateException("as told"));
            finished++;
            goOn();
        }
        assertThat(finished).isEqualTo(1_000);
        assertThat(done.join()).hasSize(1_000);
    }

    @Test
    void survivesManyFailuresAtOnce() {
        CompletableFuture<List<StartResult>> done = new BulkStart(
                        specs(20_000),
                        name -> 0,
                        spec -> {
                            throw new IllegalArgumentException(spec.name().orElseThrow());
                        },
                        continuations::add)
                .run();
        goOn();
        assertThat(done.join())
                .hasSize(20_000)
                .allSatisfy(result -> assertThat(result.failure()).hasMessage(result.name()));
    }

    @Test
    void fullMailboxDelaysStartInsteadOfFailing() {
        int room = 10;
        CompletableFuture<List<StartResult>> done = new BulkStart(
                        specs(1_000),
                        name -> 0,
                        spec -> {
                            if (underWay.size() == room) {
                                throw new MailboxFullException("no room");
                            }
                            CompletableFuture<ChildRef> start = new CompletableFuture<>();
                            underWay.add(start);
                            return start;
                        },
                        Runnable::run)
                .run();
        while (!done.isDone()) {
            assertThat(underWay).isNotEmpty();
            underWay.remove().completeExceptionally(new IllegalStateException("as told"));
        }
        assertThat(done.join())
                .allSatisfy(result -> assertThat(result.failure()).hasMessage("as told"));
    }

    @Test
    void survivesManyFailuresOnOneThread() {
        CompletableFuture<List<StartResult>> done = new BulkStart(
                        specs(20_000),
                        name -> 0,
                        spec -> CompletableFuture.failedFuture(new IllegalStateException("closed")),
                        Runnable::run)
                .run();
        assertThat(done).isCompleted();
        assertThat(done.join()).hasSize(20_000);
    }

    @Test
    void childrenOfAPartitionStartTogether() {
        List<String> started = new ArrayList<>();
        CompletableFuture<List<StartResult>> done = new BulkStart(
                        specs(6),
                        name -> name.hashCode() % 2,
                        spec -> {
                            started.add(spec.name().orElseThrow());
                            return CompletableFuture.failedFuture(new IllegalStateException("as told"));
                        },
                        Runnable::run)
                .run();

        assertThat(started).containsSequence("c0", "c2", "c4").containsSequence("c1", "c3", "c5");
        assertThat(done.join()).extracting(StartResult::name).containsExactly("c0", "c1", "c2", "c3", "c4", "c5");
    }
}
