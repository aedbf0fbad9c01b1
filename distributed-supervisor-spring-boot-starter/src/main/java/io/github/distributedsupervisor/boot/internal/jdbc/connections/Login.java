package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.util.Credentials;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Connects like a data source does, but past its pool and with time limits. Reads the settings for each connection, because
 * applications change their passwords while they run. The source is a plain one of Spring or a pool of
 * HikariCP. That library is optional, so each method tests for the plain source first.
 */
final class Login {

    /** HikariCP has them from version 7 on. */
    private static final boolean HAS_PROVIDERS =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariCredentialsProvider", Login.class.getClassLoader());

    /** From version 6 on, it changes the user and the password together. */
    private static final boolean HAS_CREDENTIALS =
            ClassUtils.isPresent("com.zaxxer.hikari.util.Credentials", Login.class.getClassLoader());

    private static final String USES_GETTERS = "com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride";
    private static final int CONNECT_SECONDS = 3;
    private static final int ANSWER_SECONDS = 10;
    private static final Pattern SEVERAL_HOSTS =
            Pattern.compile("(jdbc:(?!aws-wrapper)[\\w:-]*postgresql://)([^/?]+,[^/?]+)(.*)");

    private final DataSource given;
    private final DataSource firstSource;
    private final long lifetimeMillis;
    private volatile int lastHost;

    private Login(DataSource given, DataSource source) {
        this.given = given;
        this.firstSource = source;
        long millis =
                source instanceof AbstractDriverBasedDataSource ? 0 : ((HikariDataSource) source).getMaxLifetime();
        this.lifetimeMillis = millis > 0 ? millis : Long.MAX_VALUE;
    }

    /** Returns null unless all settings of the connections are known. */
    static @Nullable Login like(DataSource given) throws SQLException {
        DataSource source = unwrap(given);
        return source == null ? null : new Login(given, source);
    }

    private static @Nullable DataSource unwrap(DataSource given) throws SQLException {
        if (given.isWrapperFor(AbstractRoutingDataSource.class)) {
            return null;
        }
        Optional<Hikari> pool = Hikari.behind(given);
        if (pool.isPresent()) {
            return pool.get().source();
        }
        return given.isWrapperFor(AbstractDriverBasedDataSource.class)
                ? given.unwrap(AbstractDriverBasedDataSource.class)
                : null;
    }

    /** The data source without its wrappers. An application may put another pool behind them, with another user. */
    DataSource source() throws SQLException {
        return Objects.requireNonNullElse(unwrap(given), firstSource);
    }

    /** The user that the pool is set to; null when it is unknown. Asks no provider, which might issue a new one. */
    @Nullable
    String user() {
        try {
            DataSource source = source();
            return source instanceof AbstractDriverBasedDataSource plain
                    ? plain.getUsername()
                    : ((HikariDataSource) source).getUsername();
        } catch (SQLException | RuntimeException e) {
            return null;
        }
    }

    long lifetimeMillis() {
        return lifetimeMillis;
    }

    boolean hasProvider() {
        return HAS_PROVIDERS && firstSource instanceof HikariDataSource pool && pool.getCredentialsProvider() != null;
    }

    Connection connect() throws SQLException {
        return connect(Map.of());
    }

    /** @param further properties of the driver, which have no effect unless the source has a URL */
    Connection connect(Map<String, String> further) throws SQLException {
        DataSource source = source();
        if (source instanceof AbstractDriverBasedDataSource plain) {
            String url = Objects.requireNonNull(plain.getUrl(), "the DataSource has no URL");
            Connection connection =
                    open(url, plain.getConnectionProperties(), plain.getUsername(), plain.getPassword(), further);
            return choosePlace(connection, plain.getCatalog(), plain.getSchema(), null);
        }
        HikariDataSource pool = (HikariDataSource) source;
        return choosePlace(open(pool, further), pool.getCatalog(), pool.getSchema(), pool.getConnectionInitSql());
    }

    private Connection open(HikariDataSource pool, Map<String, String> further) throws SQLException {
        Credentials credentials = HAS_CREDENTIALS ? credentialsOf(pool) : null;
        String user = credentials == null ? pool.getUsername() : credentials.getUsername();
        String password = credentials == null ? pool.getPassword() : credentials.getPassword();
        String url = pool.getJdbcUrl();
        if (url != null && pool.getDataSourceClassName() == null && pool.getDataSource() == null) {
            return open(url, pool.getDataSourceProperties(), user, password, further);
        }
        HikariPool started =
                (HikariPool) Objects.requireNonNull(pool.getHikariPoolMXBean(), "the pool has not started");
        DataSource driver = started.getUnwrappedDataSource();
        return user == null ? driver.getConnection() : driver.getConnection(user, password);
    }

    /** Asks only once, because a provider may issue another user each time. Null where the getters of the pool count. */
    private static @Nullable Credentials credentialsOf(HikariDataSource pool) {
        HikariCredentialsProvider provider = HAS_PROVIDERS ? pool.getCredentialsProvider() : null;
        if (provider != null) {
            return provider.getCredentials();
        }
        return Boolean.getBoolean(USES_GETTERS) ? null : pool.getCredentials();
    }

    private Connection open(
            String url,
            @Nullable Properties ofSource,
            @Nullable String user,
            @Nullable String password,
            Map<String, String> further)
            throws SQLException {
        Properties properties = new Properties();
        if (ofSource != null) {
            ofSource.forEach((name, value) -> properties.setProperty(name.toString(), value.toString()));
        }
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
        properties.putAll(limits(url));
        properties.putAll(further);
        return firstThatAnswers(eachHost(url), properties);
    }

    private Connection firstThatAnswers(List<String> urls, Properties properties) throws SQLException {
        SQLException failure = null;
        int first = lastHost;
        for (int i = 0; i < urls.size(); i++) {
            int host = (first + i) % urls.size();
            try {
                Connection connection = DriverManager.getConnection(urls.get(host), properties);
                lastHost = host;
                return connection;
            } catch (SQLException e) {
                failure = failure == null ? e : failure;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /** PostgreSQL's driver shares one time limit among all hosts, so a silent one leaves the next no time. */
    static List<String> eachHost(String url) {
        Matcher parts = SEVERAL_HOSTS.matcher(url);
        if (!parts.matches()) {
            return List.of(url);
        }
        String rest =
                parts.group(3) + (url.contains("?") ? "&" : "?") + "targetServerType=primary"; // the last one counts
        return Stream.of(parts.group(2).split(",", -1))
                .map(host -> parts.group(1) + host + rest)
                .toList();
    }

    /** Only for these drivers and what wraps them, because others read the same names in other units. */
    static Map<String, String> limits(String url) {
        List<String> drivers = List.of(url.split("[/;?]", -1)[0].split(":", -1));
        String millis = Integer.toString(ANSWER_SECONDS * 1_000);
        if (drivers.contains("aws-wrapper")) {
            return Map.of("connectTimeout", millis, "socketTimeout", millis);
        }
        if (drivers.contains("postgresql")) {
            return Map.of(
                    "connectTimeout",
                    Integer.toString(CONNECT_SECONDS),
                    "socketTimeout",
                    Integer.toString(ANSWER_SECONDS));
        }
        if (drivers.contains("mariadb") || drivers.contains("mysql")) {
            return Map.of(
                    "connectTimeout",
                    millis,
                    "socketTimeout",
                    millis,
                    "retriesAllDown",
                    "4",
                    "useLocalSessionState",
                    "true"); // the last saves MySQL a round trip
        }
        return drivers.contains("h2") && !url.toUpperCase(Locale.ROOT).contains("NETWORK_TIMEOUT")
                ? Map.of("NETWORK_TIMEOUT", millis)
                : Map.of();
    }

    /** Closes the connection if that fails. */
    private static Connection choosePlace(
            Connection connection, @Nullable String catalog, @Nullable String schema, @Nullable String firstSql)
            throws SQLException {
        try {
            connection.setAutoCommit(true);
            if (catalog != null) {
                connection.setCatalog(catalog);
            }
            if (schema != null) {
                connection.setSchema(schema);
            }
            if (firstSql != null) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(firstSql);
                }
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }
}
