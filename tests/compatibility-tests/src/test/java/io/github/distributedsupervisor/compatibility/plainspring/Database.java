package io.github.distributedsupervisor.compatibility.plainspring;

import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A new database: in the PostgreSQL of {@code .ci/postgresql}, or otherwise in H2. */
final class Database implements AutoCloseable {

    static final String POSTGRESQL = "postgresql.url";
    static final String USER = "postgres";
    static final String NOTES = "note (subject varchar(99), content varchar(99))";

    private static final String SERVER = System.getProperty(POSTGRESQL);

    final String name = "office_" + UUID.randomUUID().toString().replace("-", "");
    final String url =
            SERVER == null ? "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1" : SERVER.replaceFirst("\\w+$", name);

    /** Has connections of its own, so it sees only what is committed. */
    final JdbcTemplate sql = connect(url);

    Database() {
        if (SERVER != null) {
            connect(SERVER).execute("create database " + name);
        }
        sql.execute("create table " + NOTES);
    }

    private static JdbcTemplate connect(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url, USER, ""));
    }

    static String platform() {
        return SERVER == null ? "h2" : "postgresql";
    }

    DataSource inNewSchema(String schema) {
        sql.execute("create schema " + schema + "; create table " + schema + "." + NOTES);
        return connect(url + (SERVER == null ? ";SCHEMA=" : "?currentSchema=") + schema)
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
            connect(SERVER).execute("drop database " + name + " with (force)");
        }
    }
}
