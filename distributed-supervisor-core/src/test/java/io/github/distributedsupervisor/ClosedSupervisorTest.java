package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests fail as soon as the supervisor closes, without waiting for their time-outs. */
@Timeout(120)
class ClosedSupervisorTest {

    private static final Duration LONG = Duration.ofHours(1);
    private static final ChildSpec SPEC = ChildSpec.of(CounterChild.class).name("left");

    private static TestCluster cluster;
    private static DistributedSupervisor closed;
    private static SupervisorNode node;

    private static TestCluster patientCluster(int size) {
        return TestCluster.of(size, builder -> builder.callTimeout(LONG).startTimeout(LONG));
    }

    @BeforeAll
    static void closeOne() {
        cluster = patientCluster(1);
        closed = cluster.first();
        closed.startChild(SPEC);
        node = closed.nodes().get(0);
        closed.close();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private record Request(String name, Consumer<DistributedSupervisor> action) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Request> requests() {
        Map<String, Consumer<DistributedSupervisor>> requests = new ConcurrentHashMap<>();
        requests.put("call", supervisor -> supervisor.call("left", "count"));
        requests.put("call with a time-out", supervisor -> supervisor.call("left", "count", LONG));
        requests.put("callAsync", supervisor -> get(supervisor.callAsync("left", "count")));
        requests.put("cast", supervisor -> supervisor.cast("left", "increment"));
        requests.put("send", supervisor -> supervisor.send("left", "increment"));
        requests.put(
                "typed call",
                supervisor -> supervisor.child("left", Library.class).count());
        requests.put("startChild", supervisor -> supervisor.startChild(SPEC));
        requests.put("startChild on a node", supervisor -> supervisor.startChild(SPEC, node));
        requests.put("startChildAsync", supervisor -> get(supervisor.startChildAsync(SPEC)));
        requests.put(
                "startChildren",
                supervisor -> supervisor.startChildren(IntStream.range(0, 20_000)
                        .mapToObj(i -> SPEC.name("left-" + i))
                        .toList()));
        requests.put("getOrStart", supervisor -> supervisor.getOrStart("left", SPEC));
        requests.put("terminateChild", supervisor -> supervisor.terminateChild("left"));
        requests.put("releaseFromQuarantine", supervisor -> supervisor.releaseFromQuarantine("left"));
        requests.put("whereis", supervisor -> supervisor.whereis("left"));
        requests.put("children", DistributedSupervisor::children);
        requests.put("overview", supervisor -> supervisor.operations().overview());
        requests.put("page of children", supervisor -> supervisor.operations().children(ChildQuery.ALL));
        requests.put("child", supervisor -> supervisor.operations().child("left"));
        requests.put("explain", supervisor -> supervisor.operations().explain("left"));
        requests.put("restart", supervisor -> supervisor.operations().restart("left"));
        requests.put("move", supervisor -> supervisor.operations().move("left", node));
        requests.put("unpin", supervisor -> supervisor.operations().unpin("left"));
        requests.put("drain", supervisor -> supervisor.operations().drain(node));
        requests.put("join", DistributedSupervisor::join);
        return requests.entrySet().stream().map(each -> new Request(each.getKey(), each.getValue()));
    }

    private static void get(CompletableFuture<?> future) {
        try {
            future.get();
        } catch (Exception e) {
            if (e.getCause() instanceof RuntimeException known) {
                throw known;
            }
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @MethodSource("requests")
    void refusesEachRequestAtOnce(Request request) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                request.action().accept(closed);
                done.complete(null);
            } catch (Throwable e) {
                done.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();

        await().until(done::isDone);
        assertThatThrownBy(done::get)
                .cause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the supervisor is closed");
    }

    @Test
    void closeEndsRequestsInProgress() throws Exception {
        try (TestCluster busy = patientCluster(2)) {
            DistributedSupervisor closing = busy.first();
            busy.startCounters(20);
            Queue<Future<?>> answers = new ConcurrentLinkedQueue<>();
            Queue<Throwable> surprises = new ConcurrentLinkedQueue<>();
            List<Thread> callers = new ArrayList<>();
            for (int caller = 0; caller < 12; caller++) {
                int number = caller;
                Thread thread = new Thread(() -> ask(closing, number, answers, surprises));
                thread.setDaemon(true);
                thread.start();
                callers.add(thread);
            }
            await().until(() -> answers.size() > 200);

            closing.close();

            await().untilAsserted(() ->
                    assertThat(callers).filteredOn(Thread::isAlive).isEmpty());
            await().untilAsserted(() ->
                    assertThat(answers).filteredOn(answer -> !answer.isDone()).isEmpty());
            assertThat(surprises).isEmpty();
        }
    }

    @Test
    void crashedNodeDoesNotWaitForTheDatabaseThatItCannotReach() {
        TestDatabase database = new TestDatabase();
        try (TestCluster crashing =
                TestCluster.of(1, builder -> database.serve(builder).lease(Duration.ofMinutes(1)))) {
            // a failed statement of the first pass would also end the wait
            await().pollDelay(TestCluster.SWEEP.multipliedBy(2)).until(() -> true);
            crashing.nodes.get(0).crash();

            assertThat(CompletableFuture.runAsync(crashing.first()::close, task -> new Thread(task).start()))
                    .succeedsWithin(Duration.ofSeconds(30));
            assertThat(database.list.nodes()).hasSize(1);
        }
    }

    /** Sends requests until the supervisor says that it is closed. */
    private static void ask(
            DistributedSupervisor supervisor, int caller, Queue<Future<?>> answers, Queue<Throwable> surprises) {
        for (int i = 0; ; i++) {
            String counter = "counter-" + (caller + i) % 20;
            String own = "own-" + caller + "-" + i % 5;
            try {
                switch (caller % 6) {
                    case 0 -> supervisor.call(counter, "increment");
                    case 1 -> {
                        answers.add(supervisor.callAsync(counter, "increment"));
                        supervisor.call(counter, "count");
                    }
                    case 2 -> {
                        supervisor.startChild(SPEC.name(own));
                        supervisor.terminateChild(own);
                    }
                    case 3 -> {
                        answers.add(supervisor.startChildAsync(SPEC.name(own)));
                        supervisor.whereis(own);
                    }
                    case 4 -> {
                        supervisor.getOrStart(own, SPEC);
                        supervisor.terminateChild(own);
                    }
                    default -> {
                        CompletableFuture<?> many = supervisor.startChildrenAsync(
                                List.of(SPEC.name(own), SPEC.name(own + "a"), SPEC.name(own + "b")));
                        answers.add(many);
                        many.get();
                    }
                }
            } catch (OutcomeUnknownException | ExecutionException | InterruptedException e) {
                // the request was in progress when the supervisor closed
            } catch (IllegalStateException e) {
                if (e.getMessage().contains("the supervisor is closed")) {
                    return;
                }
                surprises.add(e);
            } catch (RuntimeException e) {
                surprises.add(e);
            }
        }
    }
}
