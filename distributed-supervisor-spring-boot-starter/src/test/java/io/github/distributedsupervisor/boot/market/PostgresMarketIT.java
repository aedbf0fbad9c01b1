package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresMarketIT extends H2MarketTest {

    @Override
    List<String> setUp() {
        return withStore(Clusters.postgresql());
    }
}
