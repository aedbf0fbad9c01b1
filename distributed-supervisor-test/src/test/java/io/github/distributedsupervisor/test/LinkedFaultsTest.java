package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The linked children of an ensured worker, on real members that are cut off, stop and die. */
@Tag("slow")
@Timeout(300)
class LinkedFaultsTest {

    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    @SupervisedChild("whole")
    public static class Whole implements Child {
        @Override
        public void onStart(ChildContext context) {
            context.startLinked(ChildSpec.of(Part.class));
        }
    }

    @SupervisedChild("part")
    public static class Part implements Child {
        private String node = "";

        @Override
        public void onStart(ChildContext context) {
            node = context.node().name();
            EVENTS.add("+" + node);
        }

        @Override
        public Object onCall(Object message) {
            return node;
        }

        @Override
        public void onStop(StopReason reason) {
            EVENTS.add("-" + node + " " + reason);
        }
    }

    @Test
    @SupervisorClusterTest(
            childTypes = {Whole.class, Part.class},
            database = true)
    void noneOutlivesItsParent(SupervisorCluster cluster) {
        ChildSpec spec = ChildSpec.of(Whole.class).name("whole");
        String cutOff = cluster.node(2).name();
        cluster.supervisor(0).ensure(spec.preferredNode(cutOff));
        cluster.awaitRunning("whole").on(2);

        cluster.partition(2);
        await().until(() -> EVENTS.size() == 3);
        int host = cluster.awaitRunning("whole").notOn(2).node();
        assertThat(EVENTS)
                .containsExactly(
                        "+" + cutOff,
                        "-" + cutOff + " FENCED",
                        "+" + cluster.node(host).name());
        cluster.supervisor(0).ensure(spec.preferredNode(cluster.node(host).name()));
        cluster.heal();
        cluster.awaitSettled();
        expectOnlyPartOn(cluster, host, 2);

        cluster.kill(host);
        int next = cluster.awaitRunning("whole").notOn(host).node();
        int last = 3 - host - next;
        expectOnlyPartOn(cluster, next, last);

        cluster.awaitSettled();
        String stopping = cluster.node(next).name();
        cluster.stop(next);
        cluster.awaitRunning("whole").on(last);
        expectOnlyPartOn(cluster, last, last);
        assertThat(EVENTS)
                .endsWith("-" + stopping + " HANDOFF", "+" + cluster.node(last).name());
    }

    private static void expectOnlyPartOn(SupervisorCluster cluster, int host, int caller) {
        DistributedSupervisor supervisor = cluster.supervisor(caller);
        await().ignoreExceptions()
                .until(() -> cluster.node(host).name().equals(supervisor.call("@linked:whole/part", "where")));
        assertThat(supervisor.operations().registrations("", null, 10).registrations())
                .hasSize(1);
    }
}
