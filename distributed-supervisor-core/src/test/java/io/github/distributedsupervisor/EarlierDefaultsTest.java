package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each earlier value of the defaults keeps its behaviour. The other tests of a {@link TestCluster} have the newest. */
class EarlierDefaultsTest {

    private static final String DESK = "desk:1";

    private final CompletableFuture<ChildRef> self = new CompletableFuture<>();
    private final CompletableFuture<Void> busy = new CompletableFuture<>();
    private final CompletableFuture<Void> free = new CompletableFuture<>();
    private Defaults defaults;
    private final TestCluster cluster =
            new TestCluster(builder -> withDesks(builder).defaults(defaults));

    /** It changes each time that it is read. */
    record Comment(String html) {
        Comment {
            html = html.replace("&", "&amp;");
        }
    }

    /** Counts its messages. */
    private final class Desk implements Child, Stateful<Integer> {
        private int count;

        @Override
        public void onStart(ChildContext context) {
            self.complete(context.self());
        }

        @Override
        public Object onCall(Object message) {
            return ++count;
        }

        @Override
        public void onCast(Object message) {
            busy.complete(null);
            free.join();
            count++;
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer state) {
            count = state;
        }
    }

    private DistributedSupervisorBuilder withDesks(DistributedSupervisorBuilder builder) {
        return builder.childType("desk", arguments -> new Desk())
                .childType(MailerChild.class) // allows the messages of this package
                .onDemand(ChildSpec.of("desk"))
                .callTimeout(Duration.ofMinutes(1));
    }

    private DistributedSupervisor start(Defaults version) {
        defaults = version;
        return cluster.add().supervisor();
    }

    @AfterEach
    void stop() {
        free.complete(null);
        cluster.close();
    }

    @Test
    void builderHasTheEarliestDefaults() {
        start(TestCluster.NEWEST);
        DistributedSupervisorBuilder plain =
                DistributedSupervisor.builder(cluster.nodes.get(0).hazelcast());
        try (DistributedSupervisor supervisor = withDesks(plain).name("plain").build()) {
            assertChangedValueIsOnlyReported(supervisor);
        }
    }

    @ParameterizedTest
    @CsvSource({"V0_2, false", "V0_3, true", "V0_4, true"})
    void changedValueIsReportedOrRefused(Defaults version, boolean refused) {
        DistributedSupervisor supervisor = start(version);

        if (refused) {
            assertThatThrownBy(() -> supervisor.call(DESK, new Comment("&")))
                    .isInstanceOf(InvalidMessageException.class);
        } else {
            assertChangedValueIsOnlyReported(supervisor);
        }
    }

    private static void assertChangedValueIsOnlyReported(DistributedSupervisor supervisor) {
        try (LogLines log = new LogLines()) {
            assertThat(supervisor.<Integer>call(DESK, new Comment("&"))).isOne();
            assertThat(log.with("does not arrive as it was written")).isNotEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"V0_2, 1", "V0_3, 0", "V0_4, 0"})
    void castToABusyChildExpiresOrWaits(Defaults version, int dropped) {
        DistributedSupervisor supervisor = start(version);
        supervisor.cast(DESK, "first");
        await().until(busy::isDone);
        supervisor.cast(DESK, "second");
        await().until(() ->
                supervisor.operations().child(DESK).orElseThrow().mailbox().size() == 1);

        cluster.setClocksForward(40_000);
        await().during(TestCluster.SWEEP).until(() -> supervisor.statistics().droppedMessages() == dropped);
        free.complete(null);

        assertThat(supervisor.<Integer>call(DESK, "third")).isEqualTo(3 - dropped);
    }

    @ParameterizedTest
    @CsvSource({"V0_2, true", "V0_3, true", "V0_4, false"})
    void selfOfAnEndedChildCreatesItOrFails(Defaults version, boolean creates) {
        DistributedSupervisor supervisor = start(version);
        supervisor.call(DESK, "first");
        supervisor.terminateChild(DESK);

        if (creates) {
            assertThat(self.join().<Integer>call("again")).isOne();
        } else {
            assertThatThrownBy(() -> self.join().call("again")).isInstanceOf(ChildNotFoundException.class);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_2", "V0_3", "V0_4"})
    void stateMovesToANodeWithTheNewestDefaults(Defaults version) {
        start(version).call(DESK, "first");
        DistributedSupervisor newer = start(TestCluster.NEWEST);
        assertThat(newer.<Integer>call(DESK, "second")).isEqualTo(2);
        await().until(() -> cluster.first().nodes().size() == 2);

        cluster.nodes.remove(0).leave();

        assertThat(newer.<Integer>call(DESK, "third")).isEqualTo(3);
    }
}
