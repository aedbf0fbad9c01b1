package io.github.distributedsupervisor.boot.released;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.NodeRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The tables that a release has left when its process was killed, and the nodes of this build that open them. */
final class Fixture {

    /** For the settings of a writer, of which {@link #start} leaves this one out. */
    static final String NO_DEFAULTS = "";

    private static final Pattern LISTED_NODE = Pattern.compile("([0-9a-f]{16})@127\\.0\\.0\\.1:");

    /** The writers need these settings for their releases. A node of this build gets none of them. */
    private static final Pattern OF_WRITERS =
            Pattern.compile("distributed-supervisor\\.(defaults|cluster\\.(type|records|lock-directory))=.*");

    private static final Map<String, String> TABLES_OF_THE_SHOP = Map.of(
            "BOOKING", "ledger VARCHAR, number INT, request VARCHAR, clerk VARCHAR",
            "BILL", "id INT GENERATED ALWAYS AS IDENTITY",
            "OBSTACLE", "number INT, kind VARCHAR",
            "SHIPMENT", "type VARCHAR, number INT, id VARCHAR, clerk VARCHAR",
            "TROUBLE", "number INT, kind VARCHAR",
            "FILED", "id INT GENERATED ALWAYS AS IDENTITY, text VARCHAR, tenant VARCHAR, author VARCHAR",
            "RETURNED", "text VARCHAR");

    final JdbcTemplate sql;
    private final ScratchDatabase database;
    private final String dump;
    private final Path locks;

    private Fixture(ScratchDatabase database, String dump) throws IOException {
        this.database = database;
        this.dump = dump;
        this.sql = database.sql();
        this.locks = Files.createTempDirectory(Files.createDirectories(Path.of("target", "locks")), "fixture");
    }

    static Fixture load(String release, ScratchDatabase database) throws IOException {
        return load(release, "rows.sql", database);
    }

    static Fixture load(String release, String file, ScratchDatabase database) throws IOException {
        String dump = Files.readString(Path.of("src/test/resources/fixtures", release, file));
        if (database.platform().equals("h2")) {
            database.sql().execute(dump);
        } else {
            database.createTablesOf(release);
            JdbcTemplate written = ScratchDatabase.h2().sql();
            written.execute(dump);
            written.queryForList(
                            "SELECT table_name FROM information_schema.tables WHERE table_schema = 'PUBLIC'",
                            String.class)
                    .forEach(table -> copy(table, written, database));
            written.execute("SHUTDOWN");
        }
        return new Fixture(database, dump);
    }

    /** For tables that the test fills itself. */
    static Fixture in(ScratchDatabase database) throws IOException {
        return new Fixture(database, "");
    }

    private static void copy(String table, JdbcTemplate from, ScratchDatabase target) {
        JdbcTemplate to = target.sql();
        boolean isMysql = target.platform().equals("mysql");
        String name = table.toLowerCase(Locale.ROOT);
        String definition = TABLES_OF_THE_SHOP.get(table);
        if (definition != null) {
            String ofMysql = definition
                    .replace("VARCHAR", "TEXT")
                    .replace("GENERATED ALWAYS AS IDENTITY", "AUTO_INCREMENT PRIMARY KEY");
            to.execute("CREATE TABLE " + name + " (" + (isMysql ? ofMysql : definition) + ")");
        }
        String columns = String.join(
                ", ",
                from.queryForList(
                        "SELECT column_name FROM information_schema.columns WHERE table_name = ?",
                        String.class,
                        table));
        for (List<Object> row :
                from.query("SELECT " + columns + " FROM " + table, (found, number) -> valuesOf(found))) {
            to.update(
                    "INSERT INTO " + name + " (" + columns + ")" + (isMysql ? "" : " OVERRIDING SYSTEM VALUE")
                            + " VALUES (" + String.join(", ", Collections.nCopies(row.size(), "?")) + ")",
                    row.toArray());
        }
        if (table.equals("BILL") || table.equals("SUPERVISED_MESSAGE")) {
            Long next = from.queryForObject(
                    "SELECT identity_base FROM information_schema.columns WHERE table_name = ? AND column_name = 'ID'",
                    Long.class,
                    table);
            to.execute(
                    "ALTER TABLE " + name + (isMysql ? " AUTO_INCREMENT = " : " ALTER COLUMN id RESTART WITH ") + next);
        }
    }

    static List<Object> valuesOf(ResultSet row) throws SQLException {
        List<Object> values = new ArrayList<>();
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            Object value = row.getObject(column);
            values.add(value instanceof Blob ? row.getBytes(column) : value);
        }
        return values;
    }

    /** Leaves the lock file that the listed process has left on its machine, so that no node waits two minutes for it. */
    Fixture onTheSameMachine() throws IOException {
        Matcher node = LISTED_NODE.matcher(dump);
        if (node.find()) {
            Files.createFile(locks.resolve(node.group(1) + ".lock"));
        }
        return this;
    }

    /** Spares the next node its waits for the killed process: 7 s for its address, and more than two of its leases. */
    Fixture longAfterTheKill() {
        if (LISTED_NODE.matcher(dump).find()) {
            sql.update(
                    "UPDATE supervisor_member SET seen_at = CURRENT_TIMESTAMP - INTERVAL '1' MINUTE WHERE cluster_name = 'shop'");
            sql.update("UPDATE supervisor_group SET lease_millis = 300");
        }
        return this;
    }

    /** Starts a node with a data source and the name of its application, and waits until it may run children. */
    ConfigurableApplicationContext start(String node, String... settings) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.application.name=shop",
                        "spring.datasource.url=" + database.url(),
                        "spring.datasource.username=" + database.user(),
                        "spring.datasource.password=" + database.password(),
                        "distributed-supervisor.node-name=" + node,
                        "distributed-supervisor.cluster.port=" + FixtureWriter.somePort(),
                        "distributed-supervisor.cluster.lock-directory=" + locks)
                .properties(Stream.of(settings)
                        .filter(setting -> !OF_WRITERS.matcher(setting).matches())
                        .toArray(String[]::new))
                .run();
        try {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            await().dontCatchUncaughtExceptions()
                    .until(() -> supervisor.operations().role().orElseThrow().kind() == NodeRole.Kind.ACTIVE);
            return context;
        } catch (RuntimeException e) {
            context.close();
            throw e;
        }
    }
}
