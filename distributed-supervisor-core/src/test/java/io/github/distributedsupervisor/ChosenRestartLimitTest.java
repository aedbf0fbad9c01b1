package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A limit that the application sets quarantines, although it has the values of the default. */
class ChosenRestartLimitTest {

    private static final Duration SOON = Duration.ofMillis(5);
    private static final ChildSpec PLAIN = ChildSpec.of("poller");
    private static final ChildSpec LIMITED = PLAIN.intensity(10, Duration.ofMinutes(10));

    private final TestDatabase database = new TestDatabase();
    private volatile boolean down;
    private boolean builderLimits;
    private boolean joinsLater;
    private final TestCluster cluster = new TestCluster(this::configure);

    private DistributedSupervisorBuilder configure(DistributedSupervisorBuilder builder) {
        database.serve(builder)
                .childType("poller", arguments -> new Poller())
                .onDemand(LIMITED)
                .restartBackOff(new RestartBackOff(SOON, 1, SOON, 0, Duration.ofMinutes(1)));
        if (joinsLater) {
            builder.joinLater();
        }
        return builderLimits ? builder.restartIntensity(RestartIntensity.DEFAULT) : builder;
    }

    private final class Poller implements Child {
        @Override
        public void onStart(ChildContext context) {
            context.scheduleAtFixedRate(SOON, SOON, () -> {
                if (down) {
                    throw new IllegalStateException("the provider is down");
                }
            });
        }

        @Override
        public Object onCall(Object message) {
            return message;
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The child "plain" shows that the failures have gone on for long enough. */
    private void assertAnOutageQuarantinesOnly(String... names) {
        down = true;
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(names)
                    .allSatisfy(name -> assertThat(infoOf(name).status()).isEqualTo(ChildStatus.QUARANTINED));
            assertThat(infoOf("plain").restarts()).isGreaterThan(20);
        });
        assertThat(infoOf("plain").status()).isNotEqualTo(ChildStatus.QUARANTINED);
    }

    private ChildInfo infoOf(String name) {
        return cluster.first().whereis(name).orElseThrow();
    }

    @Test
    void inASpecATemplateAndAnUpdate() {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        supervisor.startChild(PLAIN.name("plain"));
        supervisor.startChild(PLAIN.name("updated"));
        supervisor.startChild(LIMITED.name("started"));
        supervisor.call("poller:1", "wake");
        supervisor.update(LIMITED.name("updated"));

        assertAnOutageQuarantinesOnly("started", "poller:1", "updated");
    }

    @Test
    void ofTheBuilderAlsoOnANodeWithoutItAfterAFailover() {
        builderLimits = true;
        cluster.add().supervisor().startChild(PLAIN.name("limited"));
        builderLimits = false;
        cluster.add().supervisor().startChild(PLAIN.name("plain"));

        cluster.nodes.remove(0).crash();

        assertAnOutageQuarantinesOnly("limited");
    }

    @Test
    void inTheNewDeclarationOfAnExistingChild() {
        DistributedSupervisor first = cluster.add().supervisor();
        first.startChild(PLAIN.name("declared"));
        first.startChild(PLAIN.name("plain"));
        cluster.nodes.remove(0).leave();

        joinsLater = true;
        DistributedSupervisor next = cluster.add().supervisor();
        next.operations().declare(List.of(LIMITED.name("declared")));
        next.join();

        assertAnOutageQuarantinesOnly("declared");
    }

    @Test
    void afterARestartOfAllNodes() {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        supervisor.startChild(LIMITED.name("limited"));
        supervisor.startChild(PLAIN.name("plain"));

        cluster.nodes.remove(0).leave();
        cluster.add();

        assertAnOutageQuarantinesOnly("limited");
    }
}
