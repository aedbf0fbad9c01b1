package io.github.distributedsupervisor.boot.internal.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Connects like a data source does, but past its pool and with time limits. Reads the settings for each connection, because
 * applications change their passwords while they run. Uses reflection, because the library does not depend on HikariCP.
 */
final class Login {

    private static final String HIKARI = "com.zaxxer.hikari.HikariConfigMXBean";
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
        this.lifetimeMillis =
                value(settingsOf(source), "maxLifetime") instanceof Long millis && millis > 0 ? millis : Long.MAX_VALUE;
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
        ClassLoader loader = Login.class.getClassLoader();
        if (ClassUtils.isPresent(HIKARI, loader)
                && DataSourceUnwrapper.unwrap(given, ClassUtils.resolveClassName(HIKARI, loader))
                        instanceof DataSource hikari) {
            return hikari;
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
            return text(settingsOf(source()), "username");
        } catch (SQLException | RuntimeException e) {
            return null;
        }
    }

    long lifetimeMillis() {
        return lifetimeMillis;
    }

    boolean hasProvider() {
        return value(settingsOf(firstSource), "credentialsProvider") != null;
    }

    Connection connect() throws SQLException {
        BeanWrapper settings = settingsOf(source());
        BeanWrapper credentials = credentialsOf(settings);
        Connection connection = open(settings, text(credentials, "username"), text(credentials, "password"));
        try {
            choosePlace(connection, settings);
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Asks only once, because a provider may issue another user each time. */
    private static BeanWrapper credentialsOf(BeanWrapper settings) {
        Object provider = value(settings, "credentialsProvider");
        Object credentials = value(provider == null ? settings : settingsOf(provider), "credentials");
        return credentials == null || (provider == null && Boolean.getBoolean(USES_GETTERS))
                ? settings
                : settingsOf(credentials);
    }

    private Connection open(BeanWrapper settings, @Nullable String user, @Nullable String password)
            throws SQLException {
        boolean pool = !(settings.getWrappedInstance() instanceof AbstractDriverBasedDataSource);
        String url = text(settings, pool ? "jdbcUrl" : "url");
        if (url == null || value(settings, "dataSourceClassName") != null || value(settings, "dataSource") != null) {
            DataSource driver = (DataSource)
                    Objects.requireNonNull(settings.getPropertyValue("hikariPoolMXBean.unwrappedDataSource"));
            return user == null ? driver.getConnection() : driver.getConnection(user, password);
        }
        Properties properties = new Properties();
        if (value(settings, pool ? "dataSourceProperties" : "connectionProperties") instanceof Properties given) {
            given.forEach((name, value) -> properties.setProperty(name.toString(), value.toString()));
        }
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
        properties.putAll(limits(url));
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

    private static void choosePlace(Connection connection, BeanWrapper settings) throws SQLException {
        connection.setAutoCommit(true);
        String catalog = text(settings, "catalog");
        if (catalog != null) {
            connection.setCatalog(catalog);
        }
        String schema = text(settings, "schema");
        if (schema != null) {
            connection.setSchema(schema);
        }
        String first = text(settings, "connectionInitSql");
        if (first != null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(first);
            }
        }
    }

    private static @Nullable String text(BeanWrapper settings, String name) {
        return (String) value(settings, name);
    }

    private static @Nullable Object value(BeanWrapper settings, String name) {
        return settings.isReadableProperty(name) ? settings.getPropertyValue(name) : null;
    }

    private static BeanWrapper settingsOf(Object bean) {
        return PropertyAccessorFactory.forBeanPropertyAccess(bean);
    }
}
