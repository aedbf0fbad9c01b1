package io.github.distributedsupervisor.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The requests of other nodes do not fill the memory of a node whose threads hang. */
class WaitingRequestsTest {

    private final List<Runnable> waiting = new ArrayList<>();
    private final List<NodeReply> replies = new ArrayList<>();
    private final Threads hanging = (Threads) Proxy.newProxyInstance(
            Threads.class.getClassLoader(),
            new Class<?>[] {Threads.class},
            (proxy, method, arguments) -> method.getName().equals("controlHangs") ? true : (Executor) waiting::add);

    @Test
    void hangingControlThreadGetsNoMoreRequests() {
        new OpenRequests(hanging).run(replies::add, replyTo -> {});

        assertThat(waiting).isEmpty();
        assertThat(replies).containsExactly(NodeReply.RETRY);
    }

    @Test
    void largeComparisonsAreRefusedUntilMemoryIsFree() {
        ChildQueries queries = new ChildQueries(
                new NodeContext(null, null, null, null, hanging, null, null, null), null, null, null, null, null);
        Map<String, Long> names = new HashMap<>();
        for (long i = 0; i < 100_000; i++) {
            names.put("child-" + i, i);
        }
        AuditRequest.Compare request = new AuditRequest.Compare("coordinator", names, null);

        for (int i = 0; i < 10; i++) {
            queries.compare(request, replies::add);
        }
        assertThat(waiting).hasSize(4);
        assertThat(replies).hasSize(6).containsOnly(NodeReply.RETRY);

        waiting.remove(0).run();
        queries.compare(request, replies::add);
        assertThat(waiting).hasSize(4);
    }
}
