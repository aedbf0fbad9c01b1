package io.github.distributedsupervisor.boot.programs;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.context.ThreadLocalAccessor;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Gives the {@link Stage} two tenants, each with a schema of its own. The library's tables are in neither. */
@ConditionalOnProperty("programs.tenants")
class Tenants {

    static final String ON = "programs.tenants=true";
    static final List<String> BOTH = List.of("acme", "globex");

    /** The stage without tenants has this class too, and would have to say what a static {@code ThreadLocal} is. */
    private static final Accessor CURRENT = new Accessor();

    static boolean areIn(ApplicationContext context) {
        return context.getBeanNamesForType(Tenants.class).length > 0;
    }

    static @Nullable String current() {
        return CURRENT.getValue();
    }

    static void runAs(@Nullable String tenant, Runnable work) {
        String before = CURRENT.getValue();
        CURRENT.setValue(tenant);
        try {
            work.run();
        } finally {
            CURRENT.setValue(before);
        }
    }

    @Bean
    Accessor tenant() {
        return CURRENT;
    }

    @Bean
    Router dataSource(Environment environment) throws SQLException {
        HikariDataSource common = pool(environment);
        Map<Object, Object> targets = new HashMap<>();
        try (Connection connection = common.getConnection()) {
            DatabaseMetaData server = connection.getMetaData();
            for (String tenant : BOTH) {
                String name = "programs_" + tenant;
                String schema = server.storesUpperCaseIdentifiers() ? name.toUpperCase(Locale.ROOT) : name;
                new JdbcTemplate(common).execute("create schema if not exists " + schema);
                HikariDataSource own = pool(environment);
                if (server.supportsSchemasInTableDefinitions()) {
                    own.setSchema(schema);
                } else {
                    own.setCatalog(schema);
                }
                targets.put(tenant, own);
            }
        }
        Router router = new Router();
        router.setDefaultTargetDataSource(common);
        router.setTargetDataSources(targets);
        return router;
    }

    private static HikariDataSource pool(Environment environment) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(environment.getRequiredProperty("spring.datasource.url"));
        pool.setUsername(environment.getProperty("spring.datasource.username"));
        pool.setMaximumPoolSize(12);
        pool.setMinimumIdle(2);
        return pool;
    }

    static class Accessor implements ThreadLocalAccessor<String> {

        @SuppressWarnings("ThreadLocalUsage") // there is one accessor
        private final ThreadLocal<@Nullable String> tenant = new ThreadLocal<>();

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public @Nullable String getValue() {
            return tenant.get();
        }

        @Override
        public void setValue(@Nullable String value) {
            tenant.set(value);
        }

        @Override
        public void setValue() {
            tenant.remove();
        }
    }

    static class Router extends AbstractRoutingDataSource implements AutoCloseable {

        @Override
        protected @Nullable Object determineCurrentLookupKey() {
            return CURRENT.getValue();
        }

        @Override
        public void close() {
            getResolvedDataSources().values().forEach(pool -> ((HikariDataSource) pool).close());
            ((HikariDataSource) getResolvedDefaultDataSource()).close();
        }
    }
}
