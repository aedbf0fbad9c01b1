package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.impl.OperationServiceImpl;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A child whose row has its changes goes on while the member that keeps its entry is slow. */
class SlowMapTest {

    private static final String NAME = "planner";

    /** Each call changes the reminders, of which the map gets a copy. */
    @SupervisedChild("planner")
    public static class Planner implements Child {

        private @Nullable ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public Object onCall(Object name) {
            Objects.requireNonNull(context).remind((String) name, Duration.ofHours(1));
            return name;
        }

        @Override
        public void onSchedule(Due due) {
            // not within the test
        }
    }

    @Test
    void copiesOfARecordDoNotPileUp() {
        TestDatabase database = new TestDatabase();
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (TestCluster cluster =
                new TestCluster(builder -> database.serve(builder).childType(Planner.class))) {
            TestCluster.Node node = cluster.add();
            HazelcastInstance member = node.hazelcast();
            node.supervisor().startChild(ChildSpec.of(Planner.class).name(NAME));
            node.supervisor().callAsync(NAME, "first").join();
            int partition = member.getPartitionService().getPartition(NAME).getPartitionId();

            TestCluster.block(member, partition, end);
            try {
                for (int i = 0; i < 12; i++) {
                    node.supervisor().callAsync(NAME, "reminder-" + i).join();
                }

                assertThat(unansweredChanges(member, partition)).isBetween(1L, 2L);
            } finally {
                end.complete(null);
            }
        }
    }

    private static long unansweredChanges(HazelcastInstance member, int partition) {
        NodeEngine engine = Util.getNodeEngine(member);
        var operations = (OperationServiceImpl) engine.getOperationService();
        return StreamSupport.stream(operations.getInvocationRegistry().spliterator(), false)
                .filter(each -> each.op instanceof EntryOperation && each.op.getPartitionId() == partition)
                .count();
    }
}
