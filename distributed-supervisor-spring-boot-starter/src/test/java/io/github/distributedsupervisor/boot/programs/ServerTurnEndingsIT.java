package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerTurnEndingsIT extends TurnEndingsContract {

    @Override
    List<String> database() {
        return Clusters.server();
    }
}
