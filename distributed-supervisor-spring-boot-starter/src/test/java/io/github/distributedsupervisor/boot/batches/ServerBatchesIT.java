package io.github.distributedsupervisor.boot.batches;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerBatchesIT extends H2BatchesTest {

    @Override
    List<String> database() {
        return Clusters.server();
    }
}
