package io.github.distributedsupervisor.boot.internal.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/** Opens the connections that must work while the pools of the application and of the store are exhausted. */
public final class Connector {

    private static final Logger LOGGER = LoggerFactory.getLogger(Connector.class);
    private static final int SECONDS_AT_START = 10;

    private final DataSource given;
    private final Dialect dialect;
    private final @Nullable Login login;

    private Connector(DataSource given, Dialect dialect, @Nullable Login login) {
        this.given = given;
        this.dialect = dialect;
        this.login = login;
    }

    /** Tries to connect past the data source, and warns if its own connections must be used. */
    public static Connector to(DataSource given, Dialect dialect) {
        String why;
        try {
            Login login = Login.like(given);
            if (login != null && leadsToSamePlace(login, given)) {
                return new Connector(given, dialect, login);
            }
            why = login == null
                    ? "it is not a single HikariCP pool with a JDBC URL"
                    : "it changes the database, user or schema of the connections of its pool";
        } catch (SQLException | RuntimeException e) {
            why = "a direct connection has failed: " + NestedExceptionUtils.getMostSpecificCause(e);
        }
        LOGGER.warn(
                "The cluster keeps one connection of the DataSource for each supervisor and one for discovery, because"
                        + " {}. When one breaks, its replacement waits as long as that DataSource does, which counts as"
                        + " an outage. Give the store a HikariCP pool of its own: a DataSource with @Bean(name ="
                        + " \"supervisorStoreDataSource\", defaultCandidate = false).",
                why);
        return new Connector(given, dialect, null);
    }

    private static boolean leadsToSamePlace(Login login, DataSource given) throws SQLException {
        try (Connection direct = login.connect(SECONDS_AT_START);
                Connection usual = given.getConnection()) {
            return placeOf(direct).equals(placeOf(usual));
        }
    }

    private static List<@Nullable String> placeOf(Connection connection) throws SQLException {
        String url = String.valueOf(connection.getMetaData().getURL());
        String server = url.split("[?;]", -1)[0]; // the options contain the time limits
        return Arrays.asList(
                server, connection.getMetaData().getUserName(), connection.getCatalog(), connection.getSchema());
    }

    Dialect dialect() {
        return dialect;
    }

    Connection connect(int seconds) throws SQLException {
        return login == null ? given.getConnection() : login.connect(seconds);
    }
}
