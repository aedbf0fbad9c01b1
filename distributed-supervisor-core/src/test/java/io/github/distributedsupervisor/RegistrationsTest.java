package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.RegistrationPage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Registrations and watches on three nodes with a database. The cases share the cluster, and each has its own names. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegistrationsTest {

    private static final TestDatabase DATABASE = new TestDatabase();
    private static TestCluster cluster;

    interface Board {
        Set<String> online();
    }

    /** Saves the names, so that a move would keep those that have gone meanwhile. */
    @SupervisedChild("board")
    @Durable(false)
    static final class BoardChild implements Board, Child, Stateful<Set<String>> {
        static volatile Runnable whileAway = () -> {};

        private final TreeSet<String> online = new TreeSet<>();

        @Override
        public void onStart(ChildContext context) {
            whileAway.run();
            context.watchPrefix("board-site:", online, change -> {
                var unused = context.reminders();
                context.cancelReminder("none");
                if (change.isPresent()) {
                    online.add(change.name());
                } else {
                    online.remove(change.name());
                }
            });
        }

        @Override
        public Set<String> online() {
            return new TreeSet<>(online);
        }

        @Override
        public Set<String> captureState() {
            return online;
        }

        @Override
        public void restoreState(Set<String> state) {
            online.addAll(state);
        }
    }

    interface Payment {
        @Once
        void pay();
    }

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(
                3,
                builder -> DATABASE.serve(builder)
                        .childType(BoardChild.class)
                        .onDemand(ChildSpec.of(RecordingChild.class)));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static DistributedSupervisor node(int index) {
        return cluster.nodes.get(index).supervisor();
    }

    private static Registration register(int node, String name, String id) {
        return node(node).register(name, Socket.class, new Socket.Open(id));
    }

    private static Socket socket(int node, String name) {
        return node(node).child(name, Socket.class);
    }

    @Test
    void eachNodeReachesTheNewestRegistrationAsSoonAsItIsMade() {
        List<Socket.Open> sockets = new ArrayList<>();
        List<Registration> registrations = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Socket.Open open = new Socket.Open("socket " + i);
            sockets.add(open);
            registrations.add(node(i / 2 % 3)
                    .register("newest:site 3/17", Socket.class, open)
                    .onReplaced(open::close));
            for (int caller = 0; caller < 3; caller++) {
                assertThat(socket(caller, "newest:site 3/17").id()).isEqualTo("socket " + i);
            }
        }
        Registration last = registrations.remove(19);

        assertThat(registrations).noneMatch(Registration::isActive);
        await().until(() -> sockets.subList(0, 19).stream().allMatch(open -> open.closes.get() == 1));
        registrations.forEach(Registration::close);
        assertThat(socket(1, "newest:site 3/17").id()).isEqualTo("socket 19");
        assertThat(last.isActive()).isTrue();

        last.close();
        for (int caller = 0; caller < 3; caller++) {
            assertThatThrownBy(socket(caller, "newest:site 3/17")::id).isInstanceOf(ChildNotFoundException.class);
        }
        assertThat(sockets.get(19).closes).as("a close is no replacement").hasValue(0);
    }

    @Test
    void anActionThatIsAddedLateStillRuns() {
        Registration old = register(0, "late:1", "old");
        register(1, "late:1", "new");
        CompletableFuture<Boolean> told = new CompletableFuture<>();

        old.onReplaced(() -> told.complete(true));

        await().until(told::isDone);
    }

    @Test
    void noCallFindsTheNameAbsentWhileRegistrationsReplaceEachOther() {
        register(0, "busy:1", "first");
        CompletableFuture<Void> replacing = CompletableFuture.runAsync(
                () -> IntStream.range(0, 60).forEach(i -> register(i % 2, "busy:1", "next")));

        while (!replacing.isDone()) {
            assertThat(socket(2, "busy:1").id()).isIn("first", "next");
        }
        replacing.join();
    }

    @Test
    void castsKeepTheirOrderAndAnOpenFutureHoldsUpNoCall() {
        Socket.Open open = new Socket.Open("a");
        node(0).register("order:1", Socket.class, open);
        Socket socket = socket(1, "order:1");

        CompletableFuture<String> asked = socket.ask();
        IntStream.range(0, 500).forEach(socket::note);

        assertThat(socket.id()).isEqualTo("a");
        assertThat(open.notes).isEqualTo(IntStream.range(0, 500).boxed().toList());
        assertThat(asked).isNotDone();
        open.answer.complete("charging");
        assertThat(asked.join()).isEqualTo("charging");
    }

    @Test
    void failuresGoToTheCallerAndTheRegistrationStays() {
        register(0, "failing:1", "a");
        Socket socket = socket(1, "failing:1");

        assertThatThrownBy(() -> socket.fail("closed"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("closed");
        node(0).register(
                        "failing:2",
                        Socket.class,
                        new Socket.Open(() -> socket(0, "failing:absent").id()));
        assertThatThrownBy(socket(1, "failing:2")::id)
                .as("another name is absent, and the method has run")
                .isInstanceOf(ChildInvocationException.class);
        assertThatThrownBy(socket::checked).isInstanceOf(IOException.class);
        assertThatThrownBy(socket::overflow).isInstanceOf(ChildInvocationException.class);
        assertThatThrownBy(() -> node(1).call("failing:1", "text")).hasMessageContaining("takes no plain messages");
        assertThatThrownBy(node(1).child("failing:1", AutoCloseable.class)::close)
                .as("only the registered interface is open")
                .isInstanceOf(InvalidMessageException.class);
        assertThat(socket.id()).isEqualTo("a");
    }

    @Test
    void aStreamEndsWithItsRegistration() {
        Socket.Open open = new Socket.Open("a");
        node(0).register("stream:1", Socket.class, open);
        List<String> readings = new CopyOnWriteArrayList<>();
        CompletableFuture<Throwable> end = new CompletableFuture<>();
        socket(1, "stream:1").readings().subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(String reading) {
                readings.add(reading);
            }

            @Override
            public void onError(Throwable failure) {
                end.complete(failure);
            }

            @Override
            public void onComplete() {}
        });
        await().until(() -> open.readings.hasSubscribers() || end.isDone());
        assertThat(end).isNotDone();
        open.readings.submit("11 kW");
        await().until(() -> readings.equals(List.of("11 kW")));
        assertThatThrownBy(() -> socket(1, "stream:1").fail("no crash")).isInstanceOf(RuntimeException.class);
        assertThat(end).isNotDone();

        register(2, "stream:1", "b");

        await().until(end::isDone);
        assertThat(end.join()).matches(StreamEndedException::isTemporary);
        await().until(() -> !open.readings.hasSubscribers());
    }

    @Test
    void namesOfChildrenAndRegistrationsExcludeEachOther() {
        node(0).startChild(ChildSpec.of(CounterChild.class).name("both:worker"));
        node(0).startChild(
                        ChildSpec.of(CounterChild.class).name("both:sleeper").passivateAfter(Duration.ofMillis(100)));
        await().until(() -> node(0).whereis("both:sleeper").orElseThrow().status() == ChildStatus.PASSIVE);
        Registration registration = register(1, "both:socket", "a");
        ChildSpec spec = ChildSpec.of(CounterChild.class).name("both:socket");

        for (String name : List.of("both:worker", "both:sleeper", ChildSpec.typeOf(RecordingChild.class) + ":1")) {
            assertThatThrownBy(() -> register(2, name, "a")).isInstanceOf(NameTakenException.class);
        }
        assertThatThrownBy(() -> node(2).startChild(spec)).isInstanceOf(NameTakenException.class);
        assertThatThrownBy(() -> node(1).getOrStart("both:socket", spec)).isInstanceOf(NameTakenException.class);
        assertThat(node(0).startChildren(List.of(spec)).get(0).failure()).isInstanceOf(NameTakenException.class);
        assertThat(node(2).<Long>call("both:sleeper", "increment")).isEqualTo(1);

        registration.close();
        node(2).startChild(spec);
        node(2).terminateChild("both:worker");
        register(1, "both:worker", "b");
        assertThat(socket(0, "both:worker").id()).isEqualTo("b");
    }

    @Test
    void refusesWhatItCannotServe() {
        assertThatThrownBy(() -> node(0).register("bad:1", Payment.class, () -> {}))
                .hasMessageContaining("no receipts");
        assertThatThrownBy(() -> node(0).register("bad:1", String.class, "")).hasMessageContaining("interface");
        assertThatThrownBy(() -> register(0, "no name", "a")).isInstanceOf(InvalidNameException.class);
        assertThatThrownBy(() -> register(0, "bad:~(acme)1", "a")).isInstanceOf(InvalidNameException.class);
    }

    @Test
    @Order(Integer.MAX_VALUE) // the nodes need some seconds to recover
    void worksWhileTheDatabaseIsDownAndYieldsToASleepingChildAfterwards() {
        node(0).startChild(
                        ChildSpec.of(CounterChild.class).name("outage:sleeper").passivateAfter(Duration.ofMillis(100)));
        await().until(() -> node(0).whereis("outage:sleeper").orElseThrow().status() == ChildStatus.PASSIVE);
        node(0).startChild(ChildSpec.of(CounterChild.class).name("outage:worker"));
        Seen seen = new Seen();
        Registration shadowing;
        DATABASE.hanging = true;
        try {
            node(2).watchPrefix("outage:", seen);
            register(0, "outage:1", "a");
            register(1, "outage:1", "b");
            assertThat(socket(2, "outage:1").id()).isEqualTo("b");
            assertThatThrownBy(socket(2, "outage:2")::id)
                    .isInstanceOf(ChildUnavailableException.class)
                    .hasMessageContaining("is not registered")
                    .hasMessageContaining("the database does not answer");
            assertThatThrownBy(() -> register(1, "outage:worker", "a")).isInstanceOf(NameTakenException.class);
            assertThat(node(1).<Long>call("outage:worker", "increment")).isEqualTo(1);
            await().until(() -> seen.present.equals(Set.of("outage:1", "outage:worker")));
            shadowing = register(1, "outage:sleeper", "a");
        } finally {
            DATABASE.hanging = false;
        }

        await().until(() -> !shadowing.isActive());
        await().ignoreExceptions()
                .until(() -> node(2).call("outage:sleeper", "count").equals(0L));
        assertThat(socket(0, "outage:1").id()).isEqualTo("b");
        await().until(() -> cluster.nodes.stream()
                .map(each -> each.supervisor().operations().role().orElseThrow())
                .allMatch(role -> role.kind() == NodeRole.Kind.ACTIVE && role.databaseProblem() == null));
    }

    @Test
    void aWatchTellsWhatExistsAndThenWhatComesAndWhyItGoes() {
        Registration first = register(0, "site:3/1", "a");
        register(0, "site:30/1", "another site");
        Seen seen = new Seen();
        Watch watch = node(2).watchPrefix("site:3/", seen);
        await().until(() -> seen.present.equals(Set.of("site:3/1")));

        register(1, "site:3/2", "b");
        await().until(() -> seen.present.contains("site:3/2"));
        register(0, "site:3/2", "c");
        first.close();

        await().untilAsserted(() -> assertThat(seen.of("site:3/1")).containsExactly("came", "CLOSED"));
        await().untilAsserted(() -> assertThat(seen.of("site:3/2")).containsExactly("came", "REPLACED", "came"));
        assertThat(seen.all().get(0).node())
                .isEqualTo(cluster.nodes.get(0).self().name());

        watch.close();
        Seen later = new Seen();
        register(0, "site:3/3", "d");
        node(2).watch("site:3/3", later);
        await().until(() -> later.present.contains("site:3/3"));
        assertThat(seen.of("site:3/3")).isEmpty();
    }

    @Test
    void aWatchFollowsAWorker() {
        Seen absent = new Seen();
        node(0).watch("followed", absent);
        await().until(() -> absent.of("followed").equals(List.of("UNKNOWN")));

        node(0).startChild(
                        ChildSpec.of(CounterChild.class).name("followed"),
                        cluster.nodes.get(1).self());
        node(0).startChild(ChildSpec.of(CounterChild.class).name("followed-not"));
        Seen seen = new Seen();
        node(2).watch("followed", seen);
        await().until(() -> seen.all().size() == 1);
        assertThatThrownBy(() -> node(0).call("followed", "crash")).isInstanceOf(ChildInvocationException.class);
        await().until(() -> seen.all().size() == 3);
        node(0).operations().restart("followed");
        await().until(() -> seen.all().size() == 5);
        node(0).terminateChild("followed");

        await().untilAsserted(() -> assertThat(seen.of("followed"))
                .containsExactly("came", "CRASHED", "came", "MOVED", "came", "TERMINATED"));
        assertThat(seen.all()).hasSize(6);
    }

    @Test
    void aChildEndsAtTheTruthAfterItsMove() {
        register(0, "board-site:1", "stays");
        Registration leaves = register(1, "board-site:2", "leaves");
        Board board = node(0).startChild(ChildSpec.of(BoardChild.class).name("the-board"))
                .as(Board.class);
        await().until(() -> board.online().equals(Set.of("board-site:1", "board-site:2")));
        int watches = watches();

        BoardChild.whileAway = () -> {
            leaves.close();
            register(2, "board-site:3", "comes");
        };
        node(0).operations().restart("the-board");

        await().until(() -> board.online().equals(Set.of("board-site:1", "board-site:3")));
        node(0).terminateChild("the-board");
        await().until(() -> watches() == watches - 1);
    }

    private static int watches() {
        return IntStream.range(0, 3)
                .map(i -> node(i).operations().presence().watches())
                .sum();
    }

    @Test
    void aListenerThatBlocksOrThrowsHoldsUpNobodyAndEndsAtTheTruth() {
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        Seen slow = new Seen();
        Seen fast = new Seen();
        node(1).watchPrefix("slow:", slow.andThen(change -> {
            release.join();
            throw new IllegalStateException("as told");
        }));
        node(1).watchPrefix("slow:", fast);
        Registration first = register(0, "slow:first", "a");
        await().until(() -> slow.present.contains("slow:first"));

        IntStream.range(0, 50).forEach(i -> register(0, "slow:" + i, "a").close());
        register(0, "slow:last", "a");
        first.close();
        await().until(() -> fast.present.equals(Set.of("slow:last")));
        release.complete(true);

        await().until(() -> slow.present.equals(Set.of("slow:last")));
        assertThat(slow.all()).hasSize(3);
    }

    @Test
    void aNewNodeKnowsAllAtOnceAndItsOwnEndWithIt() {
        List<CompletableFuture<Registration>> many = IntStream.range(0, 3_000)
                .mapToObj(i -> node(i % 3).registerAsync("many:" + i, Socket.class, new Socket.Open("socket " + i)))
                .toList();
        many.forEach(CompletableFuture::join);
        Seen seen = new Seen();
        node(0).watchPrefix("guest:", seen);

        TestCluster.Node leaving = cluster.add();
        assertThat(leaving.supervisor().child("many:2999", Socket.class).id()).isEqualTo("socket 2999");
        RegistrationPage page = leaving.supervisor().operations().registrations("many:", null, 1_000);
        assertThat(page.registrations()).hasSize(1_000);
        assertThat(leaving.supervisor()
                        .operations()
                        .registrations("many:", page.next(), 1)
                        .registrations()
                        .get(0)
                        .name())
                .isGreaterThan(page.next());
        Registration stopped = leaving.supervisor().register("guest:1", Socket.class, new Socket.Open("a"));
        await().until(() -> seen.present.contains("guest:1"));
        leaving.leave();
        cluster.nodes.remove(leaving);

        assertThat(stopped.isActive()).isFalse();
        await().untilAsserted(() -> assertThat(seen.of("guest:1")).containsExactly("came", "NODE_STOPPED"));
        assertThatThrownBy(() -> leaving.supervisor().register("guest:1", Socket.class, new Socket.Open("a")))
                .isInstanceOf(SupervisorClosedException.class);
        many.forEach(each -> each.join().close());
        await().until(() -> node(1).operations()
                .registrations("many:", null, 1)
                .registrations()
                .isEmpty());
    }
}
