package io.github.distributedsupervisor.boot.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.web.Rooms.Room;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.test.ClusterNode;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No fault of the cluster gives a browser a status after which it would give up. */
@Tag("slow")
class EventsUnderFaultsTest {

    private static final String NAME = "room:lobby";

    private final SupervisorCluster cluster = SupervisorCluster.builder()
            .nodes(2)
            .classes(Rooms.class)
            .properties("server.address=127.0.0.1")
            .database(Duration.ofMinutes(2))
            .start();

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static Response open(ClusterNode node) {
        return new Response(node.applicationContext(), "/rooms/lobby");
    }

    /** Waits until the room runs, and its stream is open. */
    private static Response connected(ClusterNode node) {
        Room room = node.supervisor().entity("room", "lobby", Room.class);
        await().ignoreExceptions().untilAsserted(() -> room.say("here"));
        return open(node).awaitText("here");
    }

    private static void assertReconnects(Response browser) {
        assertThat(browser.awaitEnd()).endsWith(":reconnect\n\n");
    }

    private int host() {
        return cluster.awaitRunning(NAME).node();
    }

    @Test
    void moveCrashAndFailover() {
        List<Response> browsers =
                cluster.nodes().stream().map(EventsUnderFaultsTest::connected).toList();
        ClusterNode other = cluster.node(1 - host());
        other.supervisor()
                .operations()
                .move(NAME, other.supervisor().operations().local().node());
        browsers.forEach(EventsUnderFaultsTest::assertReconnects);

        Response beforeCrash = connected(other);
        assertThatThrownBy(() ->
                        other.supervisor().entity("room", "lobby", Room.class).say("crash"))
                .isInstanceOf(ChildInvocationException.class);
        assertReconnects(beforeCrash);

        int host = host();
        ClusterNode survivor = cluster.node(1 - host);
        Response beforeKill = connected(survivor);
        cluster.kill(host);
        Response duringFailover = open(survivor);
        assertReconnects(beforeKill);
        assertThat(duringFailover.status()).isEqualTo(200);
        duringFailover.closeConnection();
        connected(survivor).closeConnection();
    }

    @Test
    void standbyLetsTheBrowserTryAgain() {
        cluster.partition(0);
        cluster.awaitSettled();

        assertThat(cluster.nodes())
                .filteredOn(node ->
                        node.supervisor().operations().role().orElseThrow().kind() == NodeRole.Kind.STANDBY)
                .singleElement()
                .satisfies(standby -> assertReconnects(open(standby)));
    }

    @Test
    void nodeThatShutsDownEndsItsResponses() {
        connected(cluster.node(0)).closeConnection();
        int serving = 1 - host();
        Response browser = connected(cluster.node(serving));

        cluster.stop(serving);

        assertReconnects(browser);
    }
}
