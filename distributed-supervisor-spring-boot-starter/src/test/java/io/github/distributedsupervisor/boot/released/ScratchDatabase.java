package io.github.distributedsupervisor.boot.released;

import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * An empty database or schema for one test.
 *
 * @param platform the end of the names of its scripts
 */
record ScratchDatabase(String platform, String url, String user, String password) {

    /** The releases, oldest first. Each has added one script, and has changed none of them. */
    static final List<String> RELEASES =
            List.of("3d7459f", "f4f6c828", "2260b4f0", "bf1dc271", "129bf865", "ee0d7997", "96f325e4", "04773529");

    private static final List<String> SCRIPTS =
            List.of("schema", "cluster", "records", "messages", "messages-2", "messages-3", "upgrade-0.7");

    static ScratchDatabase h2() {
        return new ScratchDatabase("h2", FixtureWriter.newDatabase(), "sa", "");
    }

    static ScratchDatabase postgresql() {
        String url = System.getProperty("postgresql.url");
        String schema = newName();
        new ScratchDatabase("postgresql", url, "postgres", "").sql().execute("CREATE SCHEMA " + schema);
        return new ScratchDatabase(
                "postgresql", url + (url.contains("?") ? "&" : "?") + "currentSchema=" + schema, "postgres", "");
    }

    static ScratchDatabase mariadb() {
        String url = System.getProperty("mariadb.url");
        String user = System.getProperty("mariadb.user", "root");
        String password = System.getProperty("mariadb.password", "");
        String name = newName();
        new ScratchDatabase("mysql", url, user, password).sql().execute("CREATE DATABASE " + name);
        return new ScratchDatabase("mysql", url.replaceFirst("(//[^/]+/)\\w*", "$1" + name), user, password);
    }

    static String newName() {
        return "t" + UUID.randomUUID().toString().replace("-", "").substring(0, 16);
    }

    DataSource dataSource() {
        return new DriverManagerDataSource(url, user, password);
    }

    JdbcTemplate sql() {
        return new JdbcTemplate(dataSource());
    }

    /** Runs all scripts that a release had. */
    void createTablesOf(String release) {
        SCRIPTS.subList(0, Math.max(1, RELEASES.indexOf(release))).stream()
                .map(script -> "earlier-scripts/" + script + "-" + platform + ".sql")
                .filter(path -> new ClassPathResource(path).exists())
                .forEach(this::run);
    }

    void run(String path) {
        new ResourceDatabasePopulator(new ClassPathResource(path)).execute(dataSource());
    }
}
