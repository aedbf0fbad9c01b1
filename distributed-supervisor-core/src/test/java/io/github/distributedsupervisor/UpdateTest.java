package io.github.distributedsupervisor;

import static io.github.distributedsupervisor.MailerChild.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.operations.ChildReport;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class UpdateTest {

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;

    /** Another type with the same state. */
    @SupervisedChild("courier")
    public static class Courier extends MailerChild {
        public Courier() {
            super("courier");
        }
    }

    /** Has no equals. */
    static final class Senders {
        final Set<String> names = new HashSet<>();

        Senders(String... given) {
            names.addAll(List.of(given));
        }
    }

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(
                2, builder -> builder.childType(MailerChild.class).childType(Courier.class));
        supervisor = cluster.first();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static ChildReport report(String name) {
        return supervisor.operations().child(name).orElseThrow();
    }

    private static String call(String name, String message) {
        return supervisor.call(name, message);
    }

    @Test
    void otherArgumentsRestartTheChildWithItsStateRemindersAndSchedules() {
        for (TestCluster.Node node : cluster.nodes) {
            String name = "on-" + node.id();
            ChildSpec first = spec(name, "one")
                    .schedule("daily", Schedule.every(Duration.ofDays(1)))
                    .preferredNode(node.self().name());
            supervisor.startChild(first);
            call(name, "add");
            call(name, "remind");
            ChildReport before = report(name);

            supervisor.update(first.args("two"));

            assertThat(report(name).info().status()).isEqualTo(ChildStatus.RUNNING);
            assertThat(call(name, "get")).isEqualTo("two 1");
            assertThat(report(name).schedules()).hasSize(2).hasSameElementsAs(before.schedules());
            assertThat(report(name).info().restarts()).isZero();
        }
    }

    @Test
    void otherSettingsApplyToTheRunningInstance() {
        supervisor.startChild(spec("same", "one").schedule("old", Schedule.every(Duration.ofDays(1))));
        long incarnation = report("same").info().incarnation();

        supervisor.update(spec("same", "one")
                .answers(IllegalArgumentException.class)
                .restart(Restart.TRANSIENT)
                .schedule("new", Schedule.every(Duration.ofDays(2))));

        assertThatThrownBy(() -> call("same", "refuse")).hasMessageContaining("answered with");
        assertThat(report("same").info().incarnation()).isEqualTo(incarnation);
        assertThat(report("same").info().restart()).isEqualTo(Restart.TRANSIENT);
        assertThat(report("same").schedules())
                .extracting(ChildReport.ScheduleReport::name)
                .containsExactly("new");
    }

    @Test
    void sameArgumentsWithOtherBytesCauseNoRestart() {
        // these two texts have the same hash code
        supervisor.startChild(spec("set", new Senders("Aa", "BB")));
        long incarnation = report("set").info().incarnation();

        supervisor.update(spec("set", new Senders("BB", "Aa")));
        assertThat(report("set").info().incarnation()).isEqualTo(incarnation);
        supervisor.update(spec("set", new Senders("BB")));
        assertThat(report("set").info().incarnation()).isGreaterThan(incarnation);
    }

    @Test
    void childLearnsToSleepAndIsUpdatedInItsSleep() {
        supervisor.startChild(spec("sleeper", "one"));
        call("sleeper", "add");
        supervisor.update(spec("sleeper", "one").passivateAfter(Duration.ofMillis(1)));
        await().until(() -> report("sleeper").info().status() == ChildStatus.PASSIVE);

        supervisor.update(spec("sleeper", "two"));

        assertThat(report("sleeper").info().status()).isEqualTo(ChildStatus.PASSIVE);
        assertThat(call("sleeper", "get")).isEqualTo("two 1");
    }

    @Test
    void typeAndNodeCanChange() {
        supervisor.startChild(spec("typed", "one"));
        call("typed", "add");
        for (TestCluster.Node node : cluster.nodes) {
            supervisor.update(ChildSpec.of(Courier.class)
                    .name("typed")
                    .requiredNode(node.self().name()));
            await().until(() -> cluster.runsOn("typed", node.self()));
        }
        assertThat(call("typed", "get")).isEqualTo("courier 1");
    }

    @Test
    void mistakesAreNamedAndLoseNothing() {
        supervisor.startChild(spec("wrong", "one"));
        call("wrong", "add");

        assertThatThrownBy(() -> supervisor.update(spec("missing", "one"))).isInstanceOf(ChildNotFoundException.class);
        assertThatThrownBy(() -> supervisor.update(ChildSpec.of("mailer"))).hasMessageContaining("needs the name");
        assertThatThrownBy(() -> supervisor.update(ChildSpec.of("maler").name("wrong")))
                .isInstanceOf(UnknownChildTypeException.class);
        assertThatThrownBy(() -> supervisor.update(spec("wrong", "nobody")))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining("no sender");

        supervisor.update(spec("wrong", "two"));
        assertThat(call("wrong", "get")).isEqualTo("two 1");
    }
}
