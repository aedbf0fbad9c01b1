package io.github.distributedsupervisor.boot.autoconfigure;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Needs a throw-away MariaDB in {@code -Dmariadb.url}. {@code .ci/mariadb} starts one. */
@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbModeIT extends DatabaseModeContract {

    @Override
    TestDatabase database() {
        return TestDatabase.mariadb();
    }
}
