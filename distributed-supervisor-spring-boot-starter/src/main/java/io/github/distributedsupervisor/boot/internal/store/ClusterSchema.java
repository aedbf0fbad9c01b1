package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.InitializeSchema;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Creates the tables of the database mode, if the properties say so, and checks that they exist. */
public final class ClusterSchema {

    private static final Logger LOGGER = LogText.logger(ClusterSchema.class);

    /** A script can fail while another node runs it, once for each table. */
    private static final int ATTEMPTS = 3;

    private static final Pattern DEFAULT_TABLE = Pattern.compile("supervised_child_?");

    private ClusterSchema() {}

    public static void prepare(DataSource dataSource, Tables tables, InitializeSchema mode) {
        Dialect dialect = SupportedDatabases.requireForMode(dataSource);
        boolean create = mayCreate(dataSource, mode);
        DataAccessException why = require(
                () -> whyMissing(dataSource, tables),
                create,
                () -> run(
                        dialect.script(),
                        dataSource,
                        sql -> sql.replace("IF NOT EXISTS ", "IF NOT EXISTS " + tables.prefix())));
        if (why != null) {
            throw new InvalidSupervisorSetupException(
                    "The tables '" + tables.group() + "' and '" + tables.member() + "' "
                            + (create ? "cannot be created: " : "are missing or cannot be read: ")
                            + NestedExceptionUtils.getMostSpecificCause(why).getMessage(),
                    "Create them" + howToRun(dialect.script(), create),
                    why);
        }

        prepareRows(dataSource, tables, dialect.recordsScript(), create);
        if (create) {
            prepareMessages(dataSource, tables, dialect);
        }
    }

    static boolean mayCreate(DataSource dataSource, InitializeSchema mode) {
        return mode == InitializeSchema.ALWAYS
                || (mode == InitializeSchema.EMBEDDED && EmbeddedDatabaseConnection.isEmbedded(dataSource));
    }

    private static void prepareRows(DataSource dataSource, Tables tables, String script, boolean create) {
        String indexes = tables.childWithoutSchema();
        UnaryOperator<String> names = sql -> DEFAULT_TABLE
                .matcher(sql)
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group().endsWith("_") ? indexes + "_" : tables.child()));
        DataAccessException why = require(
                () -> whyFails(dataSource, "SELECT due_at FROM " + tables.child()),
                create,
                () -> run(script, dataSource, names));
        if (why != null) {
            throw new InvalidSupervisorSetupException(
                    "The table '" + tables.child() + "' has no column due_at: "
                            + NestedExceptionUtils.getMostSpecificCause(why).getMessage(),
                    "Add it and its indexes" + howToRun(script, create),
                    why);
        }
    }

    /** An application that sends no durable message needs no table, so a failure does not stop its start. */
    private static void prepareMessages(DataSource dataSource, Tables tables, Dialect dialect) {
        UnaryOperator<String> names =
                sql -> sql.replaceAll("supervised_message\\b", Matcher.quoteReplacement(tables.message()));
        DataAccessException why =
                require(() -> whyFails(dataSource, "SELECT id FROM " + tables.message()), true, () -> {
                    for (String script : dialect.messagesScripts()) {
                        DataAccessException failure = run(script, dataSource, names);
                        if (failure != null) {
                            return failure;
                        }
                    }
                    return null;
                });
        if (why != null) {
            LOGGER.info(
                    "The table '{}', which only durable messages need, cannot be created: {}",
                    tables.message(),
                    NestedExceptionUtils.getMostSpecificCause(why).getMessage());
        }
    }

    /** A durable listener is known at the start, so a deployment without the table fails before it takes a request. */
    public static void requireMessages(DataSource dataSource, Tables tables, InitializeSchema mode, String listener) {
        DataAccessException why = whyFails(dataSource, "SELECT id FROM " + tables.message());
        if (why != null) {
            throw new InvalidSupervisorSetupException(
                    "The durable listener " + listener + " needs the table '" + tables.message()
                            + "', which is missing or cannot be read: "
                            + NestedExceptionUtils.getMostSpecificCause(why).getMessage(),
                    howToCreateMessages(SupportedDatabases.requireForMode(dataSource), mayCreate(dataSource, mode)),
                    why);
        }
    }

    static String howToCreateMessages(Dialect dialect, boolean create) {
        return "Create it" + howToRun(String.join(" and then ", dialect.messagesScripts()), create);
    }

    static String howToRun(String script, boolean create) {
        return " with the script " + script + " from the starter's jar, for example as a Flyway migration"
                + (create ? "." : ", or set distributed-supervisor.store.initialize-schema=always.");
    }

    /** Runs a script while a check fails, if that is allowed. Returns what is wrong in the end. */
    private static @Nullable DataAccessException require(
            Supplier<@Nullable DataAccessException> check,
            boolean create,
            Supplier<@Nullable DataAccessException> script) {
        DataAccessException why = check.get();
        for (int attempt = 0; why != null && create && attempt < ATTEMPTS; attempt++) {
            DataAccessException failure = script.get();
            why = check.get();
            if (why != null && failure != null) {
                why = failure;
            }
        }
        return why;
    }

    private static @Nullable DataAccessException run(
            String script, DataSource dataSource, UnaryOperator<String> names) {
        try {
            String sql = names.apply(new ClassPathResource(script, ClusterSchema.class.getClassLoader())
                    .getContentAsString(StandardCharsets.UTF_8));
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
        return whyFails(
                dataSource,
                "SELECT cluster_name, supervisor_name, term, beat, nodes, wait_millis, lease_millis, tolerance_millis FROM "
                        + tables.group(),
                "SELECT cluster_name, process_id, hazelcast_name, address, seen_at FROM " + tables.member());
    }

    private static @Nullable DataAccessException whyFails(DataSource dataSource, String... queries) {
        try {
            for (String query : queries) {
                new JdbcTemplate(dataSource).execute(query + " WHERE 1 = 0");
            }
            return null;
        } catch (DataAccessException e) {
            return e;
        }
    }
}
