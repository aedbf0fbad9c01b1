package io.github.distributedsupervisor.boot.pages;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.DifferentArgumentsException;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import io.github.distributedsupervisor.operations.SavedState;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the pages' fragments about workers, on a supervisor without Spring. */
class WithoutSpringTest {

    private static HazelcastInstance member;
    private static DistributedSupervisor supervisor;

    interface Room {
        int join(String user);
    }

    @SupervisedChild(value = "room", onDemand = true)
    static class RoomChild implements Room, Child {
        private int users;

        @Override
        public int join(String user) {
            return ++users;
        }
    }

    record ReportChild(int year) implements Child {
        @Override
        public void onStart(ChildContext context) {
            if (year < 0) {
                throw new IllegalStateException("there is no such year");
            }
        }

        @Override
        public Object onCall(Object message) {
            return year;
        }
    }

    static class SubscriptionChild implements Child {
        @Override
        public void onSchedule(Due due) {}
    }

    record CartState(List<String> articles) {
        CartState without(String article) {
            return new CartState(
                    articles.stream().filter(each -> !each.equals(article)).toList());
        }
    }

    @Durable
    static class CartChild implements Child, Stateful<CartState> {
        private CartState state = new CartState(List.of());

        @Override
        public Object onCall(Object message) {
            if (message.equals("crash")) {
                throw new IllegalStateException("told to");
            }
            if (message.equals("fill")) {
                state = new CartState(List.of("tea", "recalled-item"));
            }
            return state.articles();
        }

        @Override
        public CartState captureState() {
            return state;
        }

        @Override
        public void restoreState(CartState saved) {
            state = saved;
        }
    }

    @BeforeAll
    static void start() {
        Config config = new Config().setClusterName("pages-" + UUID.randomUUID());
        config.setProperty("hazelcast.socket.bind.any", "false").setProperty("hazelcast.logging.type", "slf4j");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);

        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(RecommendedHazelcastSettings.applyTo(config));
        DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
                .childType(RoomChild.class)
                .childType(ReportChild.class)
                .childType(SubscriptionChild.class)
                .childType(CartChild.class)
                .build();

        member = hazelcast;
        WithoutSpringTest.supervisor = supervisor;
    }

    @AfterAll
    static void stop() {
        supervisor.close();
        member.shutdown();
    }

    @Test
    void aCallStartsARoom() {
        Room room = supervisor.child("room:1", Room.class);
        int users = room.join("ann");

        assertThat(users).isEqualTo(1);
    }

    @Test
    void aChildGetsItsArgumentsAndNewOnes() {
        supervisor.startChild(
                ChildSpec.of(ReportChild.class).name("report-2026").args(2026));
        supervisor.startChild(ChildSpec.of(ReportChild.class).name("report").args(2026));

        supervisor.update(ChildSpec.of(ReportChild.class).name("report").args(2027));

        assertThat(supervisor.<Integer>call("report-2026", "year")).isEqualTo(2026);
        assertThat(supervisor.<Integer>call("report", "year")).isEqualTo(2027);
    }

    @Test
    void getOrStartRefusesOtherArguments() {
        supervisor.getOrStart("yearly", ChildSpec.of(ReportChild.class).args(2026));

        assertThatThrownBy(() -> supervisor.getOrStart(
                        "yearly", ChildSpec.of(ReportChild.class).args(2027)))
                .isInstanceOf(DifferentArgumentsException.class);
    }

    @Test
    void aFailedFirstStartLeavesNoChild() {
        ChildSpec spec = ChildSpec.of(ReportChild.class).name("never");

        assertThatThrownBy(() -> supervisor.startChild(spec.args(-1))).isInstanceOf(ChildStartException.class);

        assertThat(supervisor.whereis("never")).isEmpty();
    }

    @Test
    void aFailedUpdateKeepsTheNewSpecAndItsLimit() {
        ChildSpec spec = ChildSpec.of(ReportChild.class)
                .backOff(Duration.ofSeconds(5), Duration.ofMinutes(1))
                .intensity(3, Duration.ofMinutes(10));
        supervisor.startChild(spec.name("updated").args(2026));

        assertThatThrownBy(() -> supervisor.update(spec.name("updated").args(-1).intensity(1, Duration.ofHours(1))))
                .isInstanceOf(ChildStartException.class);

        await().until(() -> supervisor.whereis("updated").orElseThrow().status() == ChildStatus.QUARANTINED);
    }

    @Test
    void aChildStartsOnTheLocalNode() {
        SupervisorNode here = supervisor.nodes().stream()
                .filter(SupervisorNode::local)
                .findAny()
                .orElseThrow();
        supervisor.startChild(ChildSpec.of(ReportChild.class).name("upload-7").args(2026), here);

        assertThat(supervisor.localChildren()).containsKey("upload-7");
    }

    @Test
    void aSubscriptionHasItsSchedule() {
        supervisor.startChild(ChildSpec.of(SubscriptionChild.class)
                .name("subscription-42")
                .schedule("bill", Schedule.cron("0 0 6 1 * *", ZoneId.of("Europe/Berlin")))
                .passivateAfter(Duration.ofMinutes(10)));

        await().untilAsserted(() -> assertThat(supervisor
                        .operations()
                        .child("subscription-42")
                        .orElseThrow()
                        .schedules())
                .extracting(ScheduleReport::name)
                .containsExactly("bill"));
    }

    @Test
    void anOperatorRepairsAndErasesACart() {
        supervisor.startChild(ChildSpec.of(CartChild.class).name("cart:ann").intensity(1, Duration.ofHours(1)));
        supervisor.call("cart:ann", "fill");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> supervisor.call("cart:ann", "crash")).isInstanceOf(ChildInvocationException.class);
        }
        await().until(() -> supervisor.whereis("cart:ann").orElseThrow().status() == ChildStatus.QUARANTINED);

        SavedState saved = supervisor.operations().state("cart:ann").orElseThrow();
        CartState cart = (CartState) saved.value();
        supervisor.operations().replaceState("cart:ann", saved.version(), cart.without("recalled-item"));
        supervisor.releaseFromQuarantine("cart:ann");
        assertThat(supervisor.<List<String>>call("cart:ann", "read")).containsExactly("tea");

        supervisor.operations().purge("cart:ann");
        assertThat(supervisor.whereis("cart:ann")).isEmpty();
    }
}
