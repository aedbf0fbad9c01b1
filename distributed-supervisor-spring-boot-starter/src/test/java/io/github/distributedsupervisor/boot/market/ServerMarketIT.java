package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerMarketIT extends H2MarketTest {

    @Override
    List<String> setUp() {
        return withStore(Clusters.server());
    }
}
