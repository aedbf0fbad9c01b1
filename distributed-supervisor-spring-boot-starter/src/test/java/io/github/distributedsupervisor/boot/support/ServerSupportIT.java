package io.github.distributedsupervisor.boot.support;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerSupportIT extends SupportContract {

    @Override
    List<String> database() {
        return Clusters.server();
    }
}
