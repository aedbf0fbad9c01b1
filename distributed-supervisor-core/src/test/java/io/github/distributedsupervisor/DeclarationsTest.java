package io.github.distributedsupervisor;

import static io.github.distributedsupervisor.MailerChild.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.operations.SpecDifference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A second version of an application arrives in a rolling update, or after a stop of all nodes. */
@Tag("slow")
class DeclarationsTest {

    private static final String JOB = "once-per-cluster:report";

    private final AtomicInteger runs = new AtomicInteger();
    private final TestDatabase database = new TestDatabase();
    private final LogLines log = new LogLines();
    private ChildSpec template = ChildSpec.of(MailerChild.class).args("one");
    private final TestCluster cluster = new TestCluster(builder -> database.serve(builder)
            .childType(MailerChild.class)
            .childType(JOB, arguments -> new Job())
            .onDemand(template)
            .joinLater());

    /** Plans its run in ten minutes, unless one is planned. */
    private final class Job implements Child {

        @Override
        public void onStart(ChildContext context) {
            if (context.reminders().isEmpty()) {
                context.remind("run", Duration.ofMinutes(10));
            }
        }

        @Override
        public void onSchedule(Due due) {
            runs.incrementAndGet();
        }
    }

    @AfterEach
    void stop() {
        log.close();
        cluster.close();
    }

    private DistributedSupervisor deploy(ChildSpec... declared) {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        supervisor.operations().declare(List.of(declared));
        supervisor.join();
        for (ChildSpec spec : declared) {
            try {
                supervisor.startChild(spec);
            } catch (ChildAlreadyStartedException ofAnEarlierDeployment) {
                // the starter does the same, and leaves the new spec to the declaration
            }
        }
        return supervisor;
    }

    private void stopOldest() {
        cluster.nodes.remove(0).leave();
    }

    private String call(String name, String message) {
        return cluster.first().call(name, message);
    }

    private void awaitStatus(String name, ChildStatus status) {
        await().until(() -> cluster.first().whereis(name).orElseThrow().status() == status);
    }

    private void awaitDifferences(String... names) {
        await().untilAsserted(() -> assertThat(cluster.first().operations().differences())
                .extracting(SpecDifference::name)
                .containsExactly(names));
    }

    @Test
    void changesApplyOnlyWhenTheOldNodeIsGoneAndARollbackLosesNothing() {
        deploy(spec("changed", "one"), spec("removed", "one")).startChild(spec("undeclared", "one"));
        call("changed", "add");
        call("removed", "add");

        DistributedSupervisor second = deploy(spec("changed", "two"), spec("added", "two"));
        awaitDifferences("changed");
        await().during(TestCluster.SWEEP.multipliedBy(3))
                .untilAsserted(
                        () -> assertThat(List.of(call("changed", "get"), call("removed", "get"), call("added", "get")))
                                .containsExactly("one 1", "one 1", "two 0"));
        stopOldest();

        await().until(() -> call("changed", "get").equals("two 1"));
        awaitDifferences("removed");
        assertThatThrownBy(() -> call("removed", "get")).hasMessageContaining("no longer declared");
        assertThatThrownBy(() -> second.update(spec("changed", "three")))
                .hasMessageContaining("follows its declaration");
        assertThat(call("undeclared", "get")).isEqualTo("one 0");

        deploy(spec("changed", "one"), spec("removed", "one"));
        awaitStatus("removed", ChildStatus.RUNNING);
        stopOldest();
        await().until(() -> call("changed", "get").equals("one 1"));
        assertThat(call("removed", "get")).isEqualTo("one 1");
        awaitDifferences("added");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobThatWasSwitchedOffMakesUpForItsRunUnlessItIsTerminated(boolean terminated) {
        ChildSpec job = ChildSpec.of(JOB).name("report");
        deploy(job);
        stopOldest();
        DistributedSupervisor without = deploy();
        await().until(() -> !log.with("it runs at once if it has missed a run").isEmpty());
        if (terminated) {
            assertThat(without.terminateChild("report")).isTrue();
        }
        cluster.setClocksForward(Duration.ofMinutes(30).toMillis());

        deploy(job);
        awaitStatus("report", ChildStatus.RUNNING);

        await().during(TestCluster.SWEEP.multipliedBy(2)).until(() -> runs.get() == (terminated ? 0 : 1));
        cluster.setClocksForward(Duration.ofMinutes(11).toMillis());
        await().until(() -> runs.get() == 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noChildStartsWithAnOutdatedSpecAfterAFullStop(boolean killed) {
        deploy(spec("changed", "one"), spec("removed", "one"));
        call("mailer:1", "get");
        if (killed) {
            cluster.killAll();
            cluster.nodes.clear();
        } else {
            stopOldest();
        }
        MailerChild.STARTS.clear();
        template = template.args("two");

        deploy(spec("changed", "two"));

        awaitDifferences("removed");
        awaitStatus("changed", ChildStatus.RUNNING);
        awaitStatus("mailer:1", ChildStatus.RUNNING);
        assertThat(MailerChild.STARTS).containsExactlyInAnyOrder("changed two", "mailer:1 two");
    }

    @Test
    void templateAppliesToAllItsChildrenButNotToOneWithItsOwnSpec() {
        deploy().startChild(spec("mailer:own", "own"));
        IntStream.range(0, 100).forEach(i -> call("mailer:" + i, "add"));
        template = template.passivateAfter(Duration.ofMillis(1));

        deploy();
        stopOldest();

        IntStream.range(0, 100).forEach(i -> awaitStatus("mailer:" + i, ChildStatus.PASSIVE));
        awaitStatus("mailer:own", ChildStatus.RUNNING);
        assertThat(call("mailer:7", "get")).isEqualTo("one 1");
        assertThat(call("mailer:own", "get")).isEqualTo("own 0");
        awaitDifferences();
    }

    @Test
    void stoppedChildrenCanRunWithoutADeclarationOrBeTerminated() {
        deploy(
                spec("kept", "one"),
                spec("ended", "one"),
                spec("mailer:1", "declared").passivateAfter(Duration.ofMillis(1)));
        call("kept", "add");
        call("mailer:1", "add");
        awaitStatus("mailer:1", ChildStatus.PASSIVE);
        stopOldest();
        DistributedSupervisor second = deploy();
        awaitDifferences("ended", "kept", "mailer:1");

        second.update(spec("kept", "one"));
        assertThat(second.terminateChild("ended")).isTrue();

        assertThat(call("mailer:1", "get")).isEqualTo("one 1");
        awaitDifferences();
        assertThat(call("kept", "get")).isEqualTo("one 1");
    }
}
