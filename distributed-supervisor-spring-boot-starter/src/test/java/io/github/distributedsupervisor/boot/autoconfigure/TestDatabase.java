package io.github.distributedsupervisor.boot.autoconfigure;

import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A database that a test may write to. */
record TestDatabase(String url, String user, String password) {

    static TestDatabase inMemory() {
        return new TestDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "");
    }

    static TestDatabase postgresql() {
        return new TestDatabase(System.getProperty("postgresql.url"), "postgres", "");
    }

    static TestDatabase mariadb() {
        return new TestDatabase(
                System.getProperty("mariadb.url"),
                System.getProperty("mariadb.user", "root"),
                System.getProperty("mariadb.password", ""));
    }

    DriverManagerDataSource unpooled() {
        return new DriverManagerDataSource(url, user, password);
    }

    JdbcTemplate sql() {
        return new JdbcTemplate(unpooled());
    }

    /** The properties of a node in the database mode. */
    String[] mode(String cluster) {
        return new String[] {
            "spring.datasource.url=" + url,
            "spring.datasource.username=" + user,
            "spring.datasource.password=" + password,
            "spring.datasource.hikari.maximum-pool-size=4",
            "distributed-supervisor.cluster.name=" + cluster,
            "distributed-supervisor.cluster.lock-directory=target/locks"
        };
    }
}
