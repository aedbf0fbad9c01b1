package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.InitializeSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Creates the tables of the database mode, if the properties say so, and checks that they exist. */
public final class ClusterSchema {

    /** A script can fail while another node runs it, once for each table. */
    private static final int ATTEMPTS = 3;

    private ClusterSchema() {}

    public static void prepare(DataSource dataSource, Tables tables, InitializeSchema mode) {
        String product = FirstConnection.to(dataSource).product();
        Dialect dialect = Dialect.ofProduct(product)
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        ClusterType.IS_DATABASE
                                + ", which works with PostgreSQL, MariaDB, MySQL and H2, but the database" + " is "
                                + product + ".",
                        "Use one of these for the store, or remove distributed-supervisor.cluster.type."));
        boolean create = mode == InitializeSchema.ALWAYS
                || (mode == InitializeSchema.EMBEDDED && EmbeddedDatabaseConnection.isEmbedded(dataSource));
        DataAccessException why = whyMissing(dataSource, tables);
        for (int attempt = 0; why != null && create && attempt < ATTEMPTS; attempt++) {
            DataAccessException failure = run(dialect.script(), dataSource, tables);
            why = whyMissing(dataSource, tables);
            if (why != null && failure != null) {
                why = failure;
            }
        }
        if (why != null) {
            throw new InvalidSupervisorSetupException(
                    ClusterType.IS_DATABASE + ", but the tables '" + tables.group() + "' and '" + tables.member() + "' "
                            + (create ? "cannot be created: " : "are missing or cannot be read: ")
                            + NestedExceptionUtils.getMostSpecificCause(why).getMessage(),
                    "Create them with the script " + dialect.script() + " from the starter's jar, for example as a"
                            + " Flyway migration"
                            + (create ? "." : ", or set distributed-supervisor.store.initialize-schema=always."),
                    why);
        }
    }

    private static @Nullable DataAccessException run(String script, DataSource dataSource, Tables tables) {
        try {
            String sql = new ClassPathResource(script, ClusterSchema.class.getClassLoader())
                    .getContentAsString(StandardCharsets.UTF_8)
                    .replace("IF NOT EXISTS ", "IF NOT EXISTS " + tables.prefix());
            new ResourceDatabasePopulator(new ByteArrayResource(sql.getBytes(StandardCharsets.UTF_8), script))
                    .execute(dataSource);
            return null;
        } catch (DataAccessException e) {
            return e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable DataAccessException whyMissing(DataSource dataSource, Tables tables) {
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        try {
            jdbc.execute("SELECT cluster_name, supervisor_name, term, beat, nodes, wait_millis, lease_millis,"
                    + " tolerance_millis FROM " + tables.group() + " WHERE 1 = 0");
            jdbc.execute("SELECT cluster_name, process_id, hazelcast_name, address, seen_at FROM " + tables.member()
                    + " WHERE 1 = 0");
            return null;
        } catch (DataAccessException e) {
            return e;
        }
    }
}
