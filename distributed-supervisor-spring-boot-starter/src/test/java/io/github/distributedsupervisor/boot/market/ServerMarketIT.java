package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(Clusters.HAS_SERVER)
class ServerMarketIT extends H2MarketTest {

    @Override
    List<String> setUp() {
        String warnings = "logging.level.io.github.distributedsupervisor.internal.transactions=warn";
        return withStore(
                Stream.concat(Clusters.server().stream(), Stream.of(warnings)).toList());
    }
}
