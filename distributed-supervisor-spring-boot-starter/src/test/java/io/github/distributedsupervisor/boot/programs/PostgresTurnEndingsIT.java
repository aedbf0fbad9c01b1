package io.github.distributedsupervisor.boot.programs;

import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresTurnEndingsIT extends TurnEndingsContract {

    @Override
    List<String> database() {
        return Stage.postgresql();
    }
}
