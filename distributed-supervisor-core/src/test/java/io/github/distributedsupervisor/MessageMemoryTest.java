package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.map.IMap;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Waiting messages and arguments are refused at the memory limit, and ended children free their arguments. */
@Timeout(60)
@Tag("slow")
class MessageMemoryTest {

    private static final int LIMIT = 8 << 20;
    private static final int LARGE = 100_000;

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;

    private record Note(int number, String text) {}

    private record Chain(String text, @Nullable Chain next) {}

    @SupervisedChild(value = "silent", reentrant = true)
    static final class SilentChild implements Child {
        static final AtomicInteger CALLS = new AtomicInteger();

        @Override
        public Object onCall(Object message) {
            CALLS.incrementAndGet();
            return new CompletableFuture<>();
        }
    }

    static final class VerboseChild implements Child {
        @Override
        public Object onCall(Object message) {
            return new byte[LARGE];
        }
    }

    private static final class SlowChild implements Child {
        @Override
        public void onStart(ChildContext context) throws InterruptedException {
            MischievousChild.released.await();
        }
    }

    @BeforeAll
    static void startTwoNodes() {
        cluster = TestCluster.of(
                2,
                builder -> builder.childType(MischievousChild.class)
                        .childType("job", arguments -> new FragileChild())
                        .childType("slow", arguments -> new SlowChild())
                        .childType(SilentChild.class)
                        .childType(VerboseChild.class)
                        .messageMemory(LIMIT));
        supervisor = cluster.first();
    }

    @AfterEach
    void release() {
        MischievousChild.forget();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static ChildRef start(String prefix, boolean here) {
        return supervisor.startChild(ChildSpec.of(MischievousChild.class)
                .name(TestCluster.nameWhere(prefix, name -> supervisor.isMine(name) == here)));
    }

    private static IntFunction<Object> messages(String kind) {
        return switch (kind) {
            case "bytes" -> i -> new byte[LARGE];
            case "text" -> i -> "x".repeat(LARGE);
            case "nested" ->
                i -> Stream.iterate(new Chain("x".repeat(LARGE), null), next -> new Chain("", next))
                        .skip(5)
                        .findFirst()
                        .orElseThrow();
            default -> i -> new Note(i, "x".repeat(LARGE));
        };
    }

    @ParameterizedTest
    @CsvSource({"bytes, true", "bytes, false", "text, true", "record, true", "nested, true"})
    void refusesLargeMessagesBeforeMemoryIsFull(String kind, boolean here) {
        ChildRef flooded = start("flooded-", here);
        ChildRef other = start("beside-flooded-", here);
        flooded.cast("block");
        int accepted = 1;
        try {
            for (; accepted < 1_000; accepted++) {
                flooded.cast(messages(kind).apply(accepted));
            }
        } catch (MailboxFullException e) {
            assertThat(e)
                    .hasMessageContaining(flooded.name())
                    .hasMessageContaining(Integer.toString(LIMIT))
                    .hasMessageContaining("distributed-supervisor.mailbox.max-memory");
        }

        assertThat(accepted).isBetween(10, LIMIT / LARGE);
        assertThat(other.<String>call("x".repeat(LARGE))).isEqualTo("done");
        MischievousChild.released.countDown();
        int all = accepted;
        await().untilAsserted(() -> assertThat(MischievousChild.CASTS).hasValue(all));
        // this node gets the memory back when it hears that the casts were accepted, which can be after their execution
        await().ignoreExceptionsInstanceOf(MailboxFullException.class)
                .untilAsserted(() -> flooded.cast(new byte[LARGE]));
        supervisor.terminateChild(flooded);
        supervisor.terminateChild(other);
    }

    @Test
    void callFailsWhenNodeHasNoMemoryLeft() {
        ChildRef flooded = start("full-", false);
        flooded.cast("block");
        DistributedSupervisor there = cluster.nodes.get(1).supervisor();

        // repeated, because the call may still find room at first, and because a call that is being sent at its
        // deadline fails with another exception
        await().untilAsserted(() -> {
            assertThatThrownBy(
                            () -> IntStream.range(0, 1_000).forEach(i -> there.cast(flooded.name(), new byte[LARGE])))
                    .isInstanceOf(MailboxFullException.class);
            assertThatThrownBy(() -> flooded.call(new byte[LARGE], Duration.ofSeconds(1)))
                    .isInstanceOf(MailboxFullException.class)
                    .hasMessageContaining("nothing was executed");
        });
        MischievousChild.released.countDown();
        supervisor.terminateChild(flooded);
    }

    @Test
    void refusesStartsWhenArgumentsFillMemory() {
        List<CompletableFuture<ChildRef>> starts = new ArrayList<>();
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1_000; i++) {
                        starts.add(supervisor.startChildAsync(
                                ChildSpec.of("slow").name("slow-" + i).args(new byte[LARGE])));
                    }
                })
                .isInstanceOf(MailboxFullException.class)
                .hasMessageContaining("distributed-supervisor.mailbox.max-memory");

        assertThat(starts).hasSizeBetween(10, LIMIT / LARGE);
        MischievousChild.released.countDown();
        starts.forEach(start -> supervisor.terminateChild(start.join()));
    }

    @Test
    void endedChildFreesItsArguments() {
        int jobs = 50;
        List<StartResult> started = supervisor.startChildren(IntStream.range(0, jobs)
                .mapToObj(i -> ChildSpec.of("job")
                        .name("job-" + i)
                        .args(new byte[LARGE])
                        .restart(Restart.TEMPORARY))
                .toList());
        assertThat(started).hasSize(jobs).allMatch(job -> job.failure() == null);

        for (int i = 0; i < jobs; i++) {
            supervisor.call("job-" + i, i % 2 == 0 ? "stop" : "hello");
            assertThat(i % 2 == 0 || supervisor.terminateChild("job-" + i)).isTrue();
        }

        await().until(() -> supervisor.children().keySet().stream().noneMatch(name -> name.startsWith("job-")));
        assertThat(memoryOfRecords()).isLessThan(jobs * 5_000L);
    }

    @Test
    void hangingChildDoesNotKeepExpiredMessages() {
        ChildRef hanging = start("hanging-", true);
        hanging.cast("block");
        await().until(() -> waitingFor(hanging) == 0);

        assertThatThrownBy(() -> hanging.call(new byte[LARGE], Duration.ofMillis(50)))
                .isInstanceOf(SupervisorException.class);

        await().until(() -> waitingFor(hanging) == 0);
    }

    private static long waitingFor(ChildRef child) {
        return supervisor
                .operations()
                .child(child.name())
                .orElseThrow()
                .mailbox()
                .size();
    }

    @Test
    void unansweredCallsOfReentrantChildAreLimited() {
        ChildRef silent = supervisor.startChild(ChildSpec.of(SilentChild.class).shutdown(Shutdown.brutalKill()));
        int size = LIMIT / 10;

        for (int i = 0; i < 20; i++) {
            assertThatThrownBy(() -> silent.call(new byte[size], Duration.ofMillis(50)))
                    .isInstanceOf(SupervisorException.class);
        }

        supervisor.terminateChild(silent);
        assertThat(SilentChild.CALLS).hasValueLessThan(LIMIT / size);
    }

    @Test
    void blockedCallbacksStopOnlyAsynchronousCalls() {
        ChildRef verbose = supervisor.startChild(ChildSpec.of(VerboseChild.class));
        Thread test = Thread.currentThread();
        Semaphore blocked = new Semaphore(0);
        int calls = 1_000;
        try {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < calls; i++) {
                            verbose.callAsync("talk")
                                    .thenRun(() ->
                                            blocked.acquireUninterruptibly(Thread.currentThread() == test ? 0 : 1));
                            verbose.call("talk");
                        }
                    })
                    .isInstanceOf(MailboxFullException.class)
                    .hasMessageContaining("callbacks");

            assertThat(start("beside-callbacks-", true).<String>call("hello")).isEqualTo("done");
        } finally {
            blocked.release(calls);
        }
        await().ignoreExceptions().until(() -> verbose.callAsync("talk").join() != null);
    }

    private static long memoryOfRecords() {
        long sum = 0;
        for (TestCluster.Node node : cluster.nodes) {
            for (DistributedObject each : node.hazelcast().getDistributedObjects()) {
                if (each instanceof IMap<?, ?> map) {
                    sum += map.getLocalMapStats().getOwnedEntryMemoryCost();
                }
            }
        }
        return sum;
    }
}
