package io.github.distributedsupervisor;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** All nodes have stopped while children were on their way from one to another. */
class InterruptedHandOffTest {

    private final TestDatabase database = new TestDatabase();

    @Test
    void theNextNodeCompletesTheirMoves() throws IOException {
        try (TestCluster cluster = new TestCluster(database::serve)) {
            cluster.add();
            cluster.first().startChild(ChildSpec.of(CounterChild.class).name("permanent"));
            cluster.first()
                    .startChild(
                            ChildSpec.of(CounterChild.class).name("temporary").restart(Restart.TEMPORARY));
            List<StoredChild> rows = List.copyOf(database.children.values());
            cluster.killAll();
            cluster.nodes.clear();
            database.dropKilledNodes();
            for (StoredChild row : rows) {
                ChildRecord moving = RecordFormat.fromBytes(row.content())
                        .running(0)
                        .released(UUID.randomUUID().toString(), null, 0);
                database.children.put(
                        row.name(),
                        new StoredChild(
                                row.name(),
                                row.type(),
                                "RELEASED",
                                false,
                                row.incarnation(),
                                row.revision(),
                                RecordFormat.toBytes(moving)));
            }

            cluster.add();

            await().until(() -> cluster.first().localChildren().keySet().equals(Set.of("permanent", "temporary")));
        }
    }
}
