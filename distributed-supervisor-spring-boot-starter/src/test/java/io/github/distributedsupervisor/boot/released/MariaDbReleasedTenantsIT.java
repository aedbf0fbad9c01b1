package io.github.distributedsupervisor.boot.released;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbReleasedTenantsIT extends ReleasedTenantsTest {

    @Override
    ScratchDatabase newDatabase() {
        return ScratchDatabase.mariadb();
    }
}
