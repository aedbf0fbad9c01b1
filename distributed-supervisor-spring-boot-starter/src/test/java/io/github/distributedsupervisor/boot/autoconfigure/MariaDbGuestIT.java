package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.SupervisorException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Needs a throw-away MariaDB or MySQL in {@code -Dmariadb.url}, and its client programs. {@code .ci/mariadb} starts one. */
@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbGuestIT extends GuestContract {

    private static final String SCHEMA_RIGHTS = "CREATE, ALTER, INDEX";

    private final TestDatabase root = TestDatabase.mariadb();

    @TempDir
    private Path folder;

    @Override
    TestDatabase create(String name) {
        Stream.of(
                        "DROP DATABASE IF EXISTS " + name,
                        "CREATE DATABASE " + name,
                        "CREATE USER IF NOT EXISTS shop",
                        "GRANT " + SCHEMA_RIGHTS + ", SELECT, INSERT, UPDATE, DELETE ON " + name + ".* TO shop")
                .forEach(root.sql()::execute);
        allowConnections(100);
        return new TestDatabase(admin(name).url(), "shop", "");
    }

    @Override
    TestDatabase admin(String name) {
        return new TestDatabase(root.url().replaceFirst("\\w+$", name), root.user(), root.password());
    }

    private void run(String program, String arguments) {
        Shell.run(
                folder,
                "sh",
                "-c",
                program + " --no-defaults -uroot -h127.0.0.1 -P"
                        + URI.create(root.url().substring("jdbc:".length())).getPort() + " " + arguments);
    }

    @Override
    void dump(String name, String tables) {
        run(
                "mysqldump",
                "--single-transaction --loose-set-gtid-purged=OFF --replace " + name + " " + tables + " > dump.sql");
    }

    @Override
    void restore(String name) {
        run("mysql", name + " < dump.sql");
    }

    @Override
    int connections() {
        return root.sql()
                .queryForList("SELECT id FROM information_schema.processlist WHERE user = 'shop'")
                .size();
    }

    @Override
    void allowConnections(int count) {
        root.sql().execute("ALTER USER shop WITH MAX_USER_CONNECTIONS " + count);
    }

    @Override
    String lockAgainstWrites(String tables) {
        return "LOCK TABLES " + tables.replace(",", " READ,") + " READ";
    }

    @Override
    void slowDownLogins(Relay relay) {
        relay.delayLogins(Duration.ofSeconds(2));
        relay.cut();
    }

    @Test
    void commitsThatWaitForAReplicaConfirmNothingAndDoNotFillTheServer() {
        List<Replica> nodes = startTwo(create("shop"), 10);
        String set = "SET GLOBAL rpl_semi_sync_" + (root.url().startsWith("jdbc:mysql:") ? "source" : "master");
        try (Increments calls = new Increments(10, counter -> nodes.get(0).add(counter, 1))) {
            root.sql().execute(set + "_timeout = 4294967295");
            root.sql().execute(set + "_enabled = ON");
            try {
                assertThatThrownBy(() -> nodes.get(0).startCounter(10)).isInstanceOf(SupervisorException.class);
                assertConnectionsStayLimited(Duration.ofSeconds(25));
            } finally {
                root.sql().execute(set + "_enabled = OFF");
                root.sql().execute(set + "_timeout = DEFAULT");
            }
            calls.awaitAnswers();
        }
    }
}
