package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresTurnEndingsIT extends TurnEndingsContract {

    @Override
    List<String> database() {
        return Clusters.postgresql();
    }
}
