package io.github.distributedsupervisor.boot.internal.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Connects like a data source does, but directly through the driver and with time limits. Reads the settings for each
 * connection, because applications change their passwords while they run. Uses reflection, because the library does not
 * depend on HikariCP. A copy of the pool would not do: its time limit becomes the login timeout of the whole JVM.
 */
final class Login {

    private static final String HIKARI = "com.zaxxer.hikari.HikariConfigMXBean";
    /** Connecting takes several round trips. */
    private static final int LEAST_CONNECT_SECONDS = 2;

    private final Object source;

    private Login(Object source) {
        this.source = source;
    }

    /** Returns null unless all settings of the connections are known. */
    static @Nullable Login like(DataSource given) throws SQLException {
        if (given.isWrapperFor(AbstractRoutingDataSource.class)) {
            return null;
        }
        ClassLoader loader = Login.class.getClassLoader();
        Object hikari = ClassUtils.isPresent(HIKARI, loader)
                ? DataSourceUnwrapper.unwrap(given, ClassUtils.resolveClassName(HIKARI, loader))
                : null;
        if (hikari != null) {
            BeanWrapper pool = PropertyAccessorFactory.forBeanPropertyAccess(hikari);
            boolean byUrl = text(pool, "jdbcUrl") != null
                    && text(pool, "dataSourceClassName") == null
                    && pool.getPropertyValue("dataSource") == null;
            return byUrl ? new Login(hikari) : null;
        }
        return given.isWrapperFor(AbstractDriverBasedDataSource.class)
                ? new Login(given.unwrap(AbstractDriverBasedDataSource.class))
                : null;
    }

    Connection connect(int seconds) throws SQLException {
        BeanWrapper settings = PropertyAccessorFactory.forBeanPropertyAccess(source);
        boolean pool = !(source instanceof AbstractDriverBasedDataSource);
        String url = Objects.requireNonNull(text(settings, pool ? "jdbcUrl" : "url"));
        Properties properties = new Properties();
        if (settings.getPropertyValue(pool ? "dataSourceProperties" : "connectionProperties")
                instanceof Properties given) {
            given.forEach((name, value) -> properties.setProperty(name.toString(), value.toString()));
        }
        String credentials = credentialsIn(settings);
        Map.of("user", "username", "password", "password").forEach((name, setting) -> {
            String value = text(settings, credentials + setting);
            if (value != null) {
                properties.setProperty(name, value);
            }
        });
        properties.putAll(limits(url, Math.max(LEAST_CONNECT_SECONDS, seconds)));
        Connection connection = DriverManager.getConnection(url, properties);
        try {
            choosePlace(connection, settings);
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static String credentialsIn(BeanWrapper settings) {
        if (settings.isReadableProperty("credentialsProvider")
                && settings.getPropertyValue("credentialsProvider") != null) {
            return "credentialsProvider.credentials.";
        }
        return settings.isReadableProperty("credentials") ? "credentials." : "";
    }

    /** Only for these drivers, because others read the same names in other units. */
    private static Map<String, String> limits(String url, int seconds) {
        String inSeconds = Integer.toString(seconds);
        String inMillis = Integer.toString(seconds * 1_000);
        if (url.startsWith("jdbc:postgresql:")) {
            return Map.of(
                    "loginTimeout", inSeconds,
                    "connectTimeout", inSeconds,
                    "socketTimeout", inSeconds,
                    "cancelSignalTimeout", "1");
        }
        if (url.startsWith("jdbc:mariadb:") || url.startsWith("jdbc:mysql:")) {
            return Map.of("connectTimeout", inMillis, "socketTimeout", inMillis);
        }
        return url.startsWith("jdbc:h2:") && !url.toUpperCase(Locale.ROOT).contains("NETWORK_TIMEOUT")
                ? Map.of("NETWORK_TIMEOUT", inMillis)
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
        return settings.isReadableProperty(name) ? (String) settings.getPropertyValue(name) : null;
    }
}
