package io.github.distributedsupervisor.compatibility.plainspring;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A new database: in the server of {@code .ci/postgresql} or {@code .ci/mariadb}, or otherwise in H2. */
final class Database implements AutoCloseable {

    static final String POSTGRESQL = "postgresql.url";
    static final boolean MYSQL = System.getProperty(POSTGRESQL) == null && System.getProperty("mariadb.url") != null;
    static final String USER = MYSQL ? "root" : "postgres";
    static final String NOTES = "note (subject varchar(99), content varchar(99))";

    private static final String SERVER = System.getProperty(MYSQL ? "mariadb.url" : POSTGRESQL);

    final String name;
    final String url;

    /** Has connections of its own, so it sees only what is committed. */
    final JdbcTemplate sql;

    private final String server;

    Database() {
        this(SERVER, newName(), "");
    }

    private Database(String server, String name, String options) {
        this.name = name;
        this.server = server;
        this.url = server == null ? "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1" : server.replaceFirst("\\w+$", name);
        this.sql = connect(url);
        if (server != null) {
            connect(server).execute("create database " + name + options);
        }
        sql.execute("create table " + NOTES);
    }

    static Database withEncoding(String ofPostgresql) {
        return new Database(SERVER, newName(), " template template0 encoding " + ofPostgresql);
    }

    /** One that shares no transaction with the others. On MySQL, that takes another server. */
    static Database apart() {
        return apartAs(newName());
    }

    /** Has the name of this one too, where that is possible. */
    Database twin() {
        return apartAs(MYSQL ? name : newName());
    }

    private static Database apartAs(String name) {
        return new Database(
                MYSQL
                        ? Objects.requireNonNull(System.getProperty("mariadb.other-url"), "add .ci/mariadb --other")
                        : SERVER,
                name,
                "");
    }

    private static String newName() {
        return "office_" + UUID.randomUUID().toString().replace("-", "");
    }

    private static JdbcTemplate connect(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url, USER, ""));
    }

    static String platform() {
        return SERVER == null ? "h2" : MYSQL ? "mysql" : "postgresql";
    }

    DataSource inNewSchema(String schema) {
        sql.execute("create schema " + schema);
        sql.execute("create table " + schema + "." + NOTES);
        return connect(
                        MYSQL
                                ? url.replace(name, schema)
                                : url + (SERVER == null ? ";SCHEMA=" : "?currentSchema=") + schema)
                .getDataSource();
    }

    List<String> column(String query, Object... arguments) {
        return sql.queryForList(query, String.class, arguments);
    }

    List<String> notes(Script script) {
        return column("select content from note where subject = ? order by 1", script.id);
    }

    @Override
    public void close() {
        if (SERVER == null) {
            sql.execute("drop all objects");
        } else {
            connect(server).execute("drop database " + name + (MYSQL ? "" : " with (force)"));
        }
    }
}
