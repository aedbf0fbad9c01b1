package io.github.distributedsupervisor.benchmarks;

import org.springframework.jdbc.core.JdbcTemplate;

/** The server of {@code .ci/postgresql}. {@link WorkBenchmark} and {@link ListenerBenchmark} also run behind {@code .ci/mariadb --mysql}. */
enum DatabaseServer {
    POSTGRESQL(
            "postgresql.url",
            "postgres",
            "TEXT",
            "BIGINT GENERATED ALWAYS AS IDENTITY",
            "BYTEA",
            "TIMESTAMPTZ",
            "VACUUM ANALYZE "),
    MYSQL("mariadb.url", "root", "VARCHAR(100)", "BIGINT AUTO_INCREMENT", "BLOB", "TIMESTAMP(6)", "ANALYZE TABLE ");

    /** The system property with its URL. */
    final String property;

    final String user;
    final String analyze;
    private final String text;
    private final String id;
    private final String bytes;
    private final String time;

    DatabaseServer(String property, String user, String text, String id, String bytes, String time, String analyze) {
        this.property = property;
        this.user = user;
        this.text = text;
        this.id = id;
        this.bytes = bytes;
        this.time = time;
        this.analyze = analyze;
    }

    static DatabaseServer current() {
        return System.getProperty(MYSQL.property) == null ? POSTGRESQL : MYSQL;
    }

    String url() {
        return System.getProperty(property);
    }

    /** Runs statements that are written with the types of PostgreSQL. */
    void create(JdbcTemplate jdbc, String script) {
        jdbc.batchUpdate(script.replace(POSTGRESQL.text, text)
                .replace(POSTGRESQL.id, id)
                .replace(POSTGRESQL.bytes, bytes)
                .replace(POSTGRESQL.time, time)
                .split(";", -1));
    }
}
