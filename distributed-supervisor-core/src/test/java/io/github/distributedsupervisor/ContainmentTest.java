package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Children answer and fail over while something else in the cluster is broken, hanging or slow. */
@SuppressWarnings("try") // close() is declared to throw any exception
@Tag("slow")
class ContainmentTest {

    private static final int COUNT = 30;
    private static final String BAD = "bad-neighbour";

    /** A fault, and the only harm that it does. */
    enum Neighbour {
        RECORD(
                "a record of a newer format",
                "its name is refused and shown with the reason",
                on -> on.cluster.records().put(BAD, on.record(99))),
        ENTRY(
                "a foreign value in the map of the records",
                "its name is refused and shown with the reason",
                on -> on.cluster.records().put(BAD, "hello")),
        ROW(
                "a row of the store that cannot be read",
                "its name is refused and shown with the reason",
                Setting::addUnloadableRow),
        DATABASE_FAILS(
                "a database that refuses",
                "no child starts or moves until it answers",
                on -> on.database.failing = true),
        DATABASE_HANGS(
                "a database that does not return",
                "no child starts or moves until it answers",
                on -> on.database.gate = new CountDownLatch(1)),
        LISTENER("a listener that does not return", "it misses events", on -> {}),
        START("an `onStart` that does not return", "that child waits", on -> on.hang(MischievousChild.HANGING_STARTS)),
        MESSAGE("a message that is handled for ever", "its callers time out", on -> on.cast("block")),
        STOP("an `onStop` that does not return", "that child leaves when its thread ends", on -> on.hangInStop()),
        CRASH("a child that crashes again and again", "it is quarantined", on -> on.crash()),
        FOREIGN("a lite member that does not know this library", "it does not count as a node", on -> on.joinForeign()),
        PEER(
                "a node whose supervisor hangs",
                "no child starts or stops there",
                on -> on.machines.get(3).hangControl(on.end)),
        CLOCK("a clock that is wrong by hours", "nothing", on -> {});

        final String what;
        final String harm;
        private final Consumer<Setting> strike;

        Neighbour(String what, String harm, Consumer<Setting> strike) {
            this.what = what;
            this.harm = harm;
            this.strike = strike;
        }

        boolean isOutage() {
            return this == DATABASE_FAILS || this == DATABASE_HANGS;
        }

        @Override
        public String toString() {
            return what + ": " + harm;
        }
    }

    /** A cluster with one of these faults. */
    private static final class Setting implements AutoCloseable {

        final TestDatabase database = new TestDatabase();
        private final CountDownLatch end = new CountDownLatch(1);
        private AutoCloseable foreign = () -> {};
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final List<Machine> machines = new ArrayList<>();
        final TestCluster cluster;

        Setting(Neighbour neighbour) {
            cluster = new TestCluster(builder -> {
                // a start may wait at the hanging node until that node notices the hang, which takes over 5 s
                builder.childType(MischievousChild.class)
                        .startTimeout(Duration.ofSeconds(neighbour == Neighbour.PEER ? 10 : 5));
                if (neighbour == Neighbour.LISTENER) {
                    builder.listener(new SupervisorListener() {
                        @Override
                        public void childStarted(ChildId child, String type, StartReason reason) {
                            waitForEnd();
                        }
                    });
                }
                return neighbour == Neighbour.ROW || neighbour.isOutage() ? database.serve(builder) : builder;
            });
            long wrong = neighbour == Neighbour.CLOCK ? Duration.ofHours(5).toMillis() : 0;
            for (int i = 0; i < 4; i++) {
                long ahead = (i - 1) * wrong;
                Machine machine = new Machine(cluster.clock(() -> ahead));
                machines.add(machine);
                cluster.add(machine);
            }
            await().until(cluster::partitionsSpread);
            cluster.startCounters(COUNT);
            cluster.letChildrenRunWell();
        }

        void waitForEnd() {
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        Object record(int version) {
            return new BadRecordTest.Written(RegistrySerialization.FACTORY_ID, 1, version);
        }

        private ChildRef start() {
            return cluster.first()
                    .startChild(ChildSpec.of(MischievousChild.class)
                            .name(BAD)
                            .intensity(2, Duration.ofMinutes(1))
                            .preferredNode(cluster.nodes.get(3).self().name()));
        }

        void cast(String message) {
            start().cast(message);
        }

        void hang(Set<String> where) {
            where.add(BAD);
            cluster.first().startChildAsync(ChildSpec.of(MischievousChild.class).name(BAD));
            await().until(() -> MischievousChild.STARTS.get() > 0);
        }

        void hangInStop() {
            start();
            MischievousChild.HANGING_STOPS.add(BAD);
            SupervisorOperations operations = cluster.first().operations();
            SupervisorNode target = cluster.first().nodes().get(0);
            threads.execute(() -> operations.move(BAD, target));
        }

        void crash() {
            ChildRef child = start();
            await().until(() -> {
                child.callAsync("throw it");
                return cluster.first().whereis(BAD).orElseThrow().status() == ChildStatus.QUARANTINED;
            });
        }

        /** A node finds this row when it takes over partitions and looks for rows without a record. */
        void addUnloadableRow() {
            database.unloadable = BAD;
            database.children.put(BAD, new StoredChild(BAD, "counter", "RUNNING", false, 1, 1, new byte[0]));
        }

        void joinForeign() {
            try {
                foreign = new ForeignMember(cluster, true);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void close() throws Exception {
            end.countDown();
            threads.shutdown();
            database.gate.countDown();
            MischievousChild.forget();
            foreign.close();
            cluster.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void otherChildrenAnswerFailOverAndStart(Neighbour neighbour) throws Exception {
        try (Setting setting = new Setting(neighbour)) {
            neighbour.strike.accept(setting);
            TestCluster cluster = setting.cluster;
            List<String> all =
                    IntStream.range(0, COUNT).mapToObj(i -> "counter-" + i).toList();
            assertAnswer(cluster, all);
            TestCluster.Node lost = cluster.nodes.remove(1);
            Set<String> ofLost = Set.copyOf(lost.supervisor().localChildren().keySet());

            lost.crash();

            if (neighbour.isOutage()) {
                assertAnswer(
                        cluster,
                        all.stream().filter(name -> !ofLost.contains(name)).toList());
                setting.database.failing = false;
                setting.database.gate.countDown();
            }
            assertAnswer(cluster, all);
            cluster.first().startChild(ChildSpec.of(CounterChild.class).name("late-" + neighbour.name()));
        }
    }

    private static void assertAnswer(TestCluster cluster, List<String> names) {
        await().ignoreExceptions().untilAsserted(() -> {
            for (String name : names) {
                assertThat(cluster.first().<Long>call(name, "count", Duration.ofSeconds(1)))
                        .isZero();
            }
        });
    }
}
