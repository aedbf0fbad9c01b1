package io.github.distributedsupervisor.boot.released;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbOldDataIT extends OldDataTest {

    @Override
    ScratchDatabase newDatabase() {
        return ScratchDatabase.mariadb();
    }
}
