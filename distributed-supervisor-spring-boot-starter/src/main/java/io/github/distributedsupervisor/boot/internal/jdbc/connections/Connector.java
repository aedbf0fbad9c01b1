package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TableSearch;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Opens connections like the application's data source does, or borrows them from it where that is not possible. */
public final class Connector {

    private static final Logger LOGGER = LogText.logger(Connector.class);

    private static final long COMPARE_USER_MILLIS = 1_000;

    private final DataSource given;
    private final DataSource withoutContext;
    private final boolean onlyForStore;
    private final Dialect dialect;
    private @Nullable Login login;
    private @Nullable Link first;

    /** Whether a borrowed connection is new at the start. */
    private boolean renewed;

    /** Tries a login, and warns if the connections of the application must be used. */
    public Connector(DataSource given, boolean onlyForStore, Dialect dialect) {
        this.given = given;
        this.withoutContext = ConnectionBorrower.of(given);
        this.onlyForStore = onlyForStore;
        this.dialect = dialect;
        String why = tryLogin();
        if (why == null) {
            return;
        }
        login = null;
        takeFirst().ifPresent(Link::close);
        if (!onlyForStore) {
            LOGGER.warn(
                    "The store of the supervisor shares the connections of the application, because {}. While"
                            + " transactions hold all of them, no child can start and nothing is saved. The cluster keeps one connection  for its heartbeats. Give the store"
                            + " a pool of its own: a DataSource with @Bean(name = \"{}\", defaultCandidate = false).",
                    why,
                    Pools.STORE_BEAN);
        }
    }

    /** Returns why direct logins cannot be used, or null. */
    private @Nullable String tryLogin() {
        try {
            login = Login.like(given);
            if (login == null) {
                renewed = dialect != Dialect.H2 && Pools.renew(given); // H2 may vanish with its last connection
                return "its DataSource is not a single HikariCP pool";
            }
            DataSource inner = login.source();
            List<@Nullable String> ofLogin = placeOfLogin(inner);
            if (leadsTo(inner, ofLogin)) {
                return null;
            }
            // only a new connection tells what a wrapper chooses from what an earlier user has left behind
            renewed = inner instanceof AbstractDriverBasedDataSource || (first != null && Pools.renew(given));
            return leadsTo(inner, ofLogin)
                    ? null
                    : "its DataSource changes the database, user, role or schema of the connections of its pool";
        } catch (SQLException | RuntimeException e) {
            return "a direct connection has failed: " + NestedExceptionUtils.getMostSpecificCause(e);
        }
    }

    private boolean leadsTo(DataSource inner, List<@Nullable String> place) throws SQLException {
        if (!FirstConnection.to(inner).equals(FirstConnection.to(given))) {
            return false;
        }
        if (ConnectionBorrower.isPlainPool(given)) {
            return true;
        }
        try (Connection connection = Pools.borrow(withoutContext)) {
            return place.equals(placeOf(connection));
        }
    }

    private List<@Nullable String> placeOfLogin(DataSource inner) throws SQLException {
        try {
            first = open();
            return placeOf(first.connection);
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.SERVER_FULL) {
                throw e;
            }
            LOGGER.warn(
                    "The database accepts no further connection, so the supervisor uses those of the application until it does: {}. {}",
                    e.getMessage(),
                    FirstConnection.WHEN_FULL);
            try (Connection pooled = Pools.borrow(inner)) {
                return placeOf(pooled);
            }
        }
    }

    /** What decides which table a name means. A provider of credentials may issue another user for each login. */
    private List<@Nullable String> placeOf(Connection connection) throws SQLException {
        boolean anyUser = login != null && login.hasProvider();
        String user = connection.getMetaData().getUserName();
        String role = roleOf(connection);
        return Arrays.asList(
                anyUser ? null : user,
                Objects.equals(role, user) ? null : role,
                connection.getCatalog(),
                dialect == Dialect.POSTGRESQL ? Sql.ask(connection, "current_schemas(false)") : connection.getSchema());
    }

    /** A driver reports the user of the login, also after {@code SET ROLE}. */
    private @Nullable String roleOf(Connection connection) throws SQLException {
        if (dialect == Dialect.POSTGRESQL) {
            return Sql.ask(connection, "current_user");
        }
        try {
            return dialect == Dialect.MYSQL ? Sql.ask(connection, "CURRENT_ROLE()") : null;
        } catch (SQLException e) {
            LOGGER.debug("The database has no roles", e);
            return null;
        }
    }

    /** Lets the search use a connection as the application has configured it. Must come before {@link #takeFirst}. */
    public <T> T search(Function<TableSearch, T> search) {
        if (first != null) {
            return search.apply(searchOn(first.connection, true));
        }
        try (Connection connection = Pools.borrow(withoutContext)) {
            return search.apply(searchOn(connection, renewed));
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("The supervisor cannot look for its tables", e);
        }
    }

    private TableSearch searchOn(Connection connection, boolean unused) {
        return new TableSearch(new JdbcTemplate(new SingleConnectionDataSource(connection, true)), dialect, unused);
    }

    /** The connection of the first login, so that the start needs no second one. */
    public Optional<Link> takeFirst() {
        Optional<Link> taken = Optional.ofNullable(first);
        first = null;
        return taken;
    }

    /** Whether its connections are not those of a pool. */
    public boolean logsIn() {
        return login != null;
    }

    /** Whether each statement about children borrows its connection. */
    public boolean lendsForChildren() {
        return login == null || onlyForStore;
    }

    /** False when a connection is to be replaced, because credentials expire and addresses change. */
    boolean isCurrent(Link link) {
        if (login == null || link.borrowed) {
            return true;
        }
        if (StoreConnections.millisSince(link.openedNanos) >= login.lifetimeMillis()) {
            return false;
        }
        if (StoreConnections.millisSince(link.comparedNanos) < COMPARE_USER_MILLIS) {
            return true;
        }
        link.comparedNanos = System.nanoTime();
        return Objects.equals(link.userOfPool, login.user());
    }

    public Link open() throws SQLException {
        return open(Map.of());
    }

    /** @param further properties of the driver, if it can be given any */
    Link open(Map<String, String> further) throws SQLException {
        if (login == null) {
            return borrow();
        }
        String user = login.user();
        Link link = new Link(login.connect(further), false, dialect);
        link.userOfPool = user;
        return link;
    }

    public Link borrow() throws SQLException {
        return new Link(withoutContext.getConnection(), true, dialect);
    }
}
