package io.github.distributedsupervisor.boot.operations;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerOperationsIT extends OperationsContract {

    @Override
    List<String> database() {
        return Clusters.server();
    }

    @Override
    int crowd() {
        return 1_500;
    }
}
