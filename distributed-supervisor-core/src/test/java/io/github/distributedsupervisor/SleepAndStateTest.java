package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Children start at their first message, sleep when they are idle, and keep their state. */
@ParameterizedClass
@EnumSource
class SleepAndStateTest {

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;

    @Parameter
    private SetUp setUp;

    @BeforeParameterizedClassInvocation
    static void startTwoNodes(SetUp setUp) {
        cluster = setUp.start(2, builder -> builder.sweepInterval(Duration.ofMillis(200)));
        supervisor = cluster.first();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        cluster.close();
    }

    @Test
    void firstMessageStartsOnDemandChild() {
        List<CompletableFuture<Long>> answers = IntStream.range(0, 40)
                .mapToObj(i -> cluster.nodes.get(i % 2).supervisor().<Long>callAsync("ledger:7", "add"))
                .toList();
        assertThat(answers.stream().map(CompletableFuture::join))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 40).mapToObj(Long::valueOf).toList());
        assertThat(supervisor.whereis("ledger:7").orElseThrow().type()).isEqualTo("ledger");
        assertThatThrownBy(() -> supervisor.call("counter:7", "add")).isInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void castAndSendStartOnDemandChild() {
        supervisor.cast("ledger:cast", "add");
        assertThat(supervisor.send("ledger:sent", "add")).isTrue();
        await().until(() -> supervisor.children().keySet().containsAll(List.of("ledger:cast", "ledger:sent")));
    }

    @Test
    void callReportsWhyOnDemandStartFailed() {
        assertThatThrownBy(() -> supervisor.call("ledger:fails", "add"))
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContaining("cannot begin");
        assertThatThrownBy(() -> supervisor.call("ledger:declines", "add"))
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContaining("not today");
        assertThat(supervisor.whereis("ledger:fails")).isEmpty();
    }

    @Test
    void idleChildSleepsAndWakesWithItsState() {
        supervisor.startChild(ChildSpec.of(LedgerChild.class).name("sleeper").passivateAfter(Duration.ofMillis(300)));
        supervisor.call("sleeper", "add");
        long before = supervisor.whereis("sleeper").orElseThrow().incarnation();
        await().until(() -> supervisor.whereis("sleeper").orElseThrow().status() == ChildStatus.PASSIVE);
        assertThat(supervisor.whereis("sleeper").orElseThrow().node()).isNull();

        assertThat(supervisor.<Long>call("sleeper", "add")).isEqualTo(2);
        assertThat(supervisor.whereis("sleeper").orElseThrow().incarnation()).isGreaterThan(before);
    }

    @Test
    void noMessageIsLostWhileChildFallsAsleep() {
        supervisor.startChild(ChildSpec.of(LedgerChild.class).name("dozer").passivateAfter(Duration.ofMillis(1)));
        for (long i = 1; i <= 60; i++) {
            long expected = i;
            assertThat(cluster.nodes.get((int) (i % 2)).supervisor().<Long>call("dozer", "add"))
                    .isEqualTo(expected);
            await().pollDelay(Duration.ofMillis(i)).until(() -> true);
        }
    }

    @Test
    void terminatesASleepingChild() {
        supervisor.startChild(ChildSpec.of(LedgerChild.class).name("gone").passivateAfter(Duration.ofMillis(1)));
        await().until(() -> supervisor.whereis("gone").orElseThrow().status() == ChildStatus.PASSIVE);
        assertThat(supervisor.terminateChild("gone")).isTrue();
        assertThat(supervisor.whereis("gone")).isEmpty();
    }

    @Test
    void checkpointSurvivesCrash() {
        ChildRef ref = supervisor.startChild(ChildSpec.of(LedgerChild.class).name("kept"));
        ref.call("add and keep");
        ref.call("add");
        assertThatThrownBy(() -> ref.call("crash")).isInstanceOf(ChildInvocationException.class);
        assertThat(ref.<Long>call("total")).isEqualTo(1);
    }
}
