package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.InitializeSchema;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.Store;
import io.github.distributedsupervisor.boot.internal.settings.TrainingRun;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptStatementFailedException;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.StringUtils;

/** Creates the table of the store, if the properties say so, and checks that it exists. */
public final class ChildStoreSchema extends DataSourceScriptDatabaseInitializer {

    private static final Logger LOGGER = LogText.logger(ChildStoreSchema.class);
    private static final String PLATFORM = "@@platform@@";
    private static final String OF_LIBRARY = "classpath:io/github/distributedsupervisor/boot/store/";
    private static final int ATTEMPTS = 5;
    private static final long PAUSE_MILLIS = 200;

    private final Store store;
    private final DatabaseInitializationSettings settings;
    private final JdbcTemplate jdbc;
    /** The script that should have run, but that the library does not have. */
    private @Nullable String missingScript;

    public ChildStoreSchema(DataSource dataSource, Store store) {
        this(dataSource, store, new DatabaseInitializationSettings());
    }

    private ChildStoreSchema(DataSource dataSource, Store store, DatabaseInitializationSettings settings) {
        super(dataSource, settings);
        this.store = store;
        this.settings = settings;
        this.jdbc = new JdbcTemplate(dataSource);
    }

    /** Looks for the script only when it is to run. The superclass would insist on it in every mode. */
    @Override
    public boolean initializeDatabase() {
        if (TrainingRun.isActive()) {
            return false;
        }
        String product = product(); // first, because the other checks take a failed connection for an answer
        InitializeSchema mode = store.initializeSchema();
        if (mode == InitializeSchema.NEVER || (mode == InitializeSchema.EMBEDDED && !isEmbeddedDatabase())) {
            return false;
        }
        String script = store.schema().replace(PLATFORM, platform(product));
        if (script.startsWith(OF_LIBRARY)
                && !new DefaultResourceLoader(ChildStoreSchema.class.getClassLoader())
                        .getResource(script)
                        .exists()) {
            missingScript = script; // the application may create the table in another way
            return false;
        }
        settings.setSchemaLocations(List.of(script));
        settings.setMode(DatabaseInitializationMode.ALWAYS);
        return super.initializeDatabase();
    }

    /** Does again what the start has done, if the table is gone. */
    public void prepareAgain() {
        if (whyNoTable() != null) {
            initializeDatabase();
            requireTable();
        }
    }

    private String platform(String product) {
        if (StringUtils.hasText(store.platform())) {
            return store.platform();
        }
        DatabaseDriver driver = DatabaseDriver.fromProductName(JdbcUtils.commonDatabaseName(product));
        return (driver == DatabaseDriver.MARIADB ? DatabaseDriver.MYSQL : driver).getId();
    }

    private String product() {
        return FirstConnection.to(getDataSource()).product();
    }

    /**
     * Even {@code CREATE TABLE IF NOT EXISTS} can fail when another node runs it at the same moment. It also fails for a
     * user who may not create tables. Neither matters if the table exists afterwards.
     */
    @Override
    protected void runScripts(Scripts scripts) {
        for (int attempt = 1; ; attempt++) {
            try {
                super.runScripts(scripts);
                return;
            } catch (ScriptStatementFailedException e) {
                if (whyNoTable() == null) {
                    reportDespiteTable(e);
                    return;
                }
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            }
        }
    }

    /** The first statement is usually the one for the table. A later one may be for an index, which is then missing. */
    private void reportDespiteTable(ScriptStatementFailedException failure) {
        String cause = NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
        if (String.valueOf(failure.getMessage()).contains("statement #1 ")) {
            LOGGER.info("The table '{}' exists, although its script has failed here: {}", store.table(), cause);
        } else {
            LOGGER.warn(
                    "The table '{}' exists, but its script has not run to its end. {}. Cause: {}. Run the rest"
                            + " yourself, or correct the script in distributed-supervisor.store.schema.",
                    store.table(),
                    failure.getMessage(),
                    cause);
        }
    }

    /**
     * Checks that the table exists. Without it, no child could start, and the application would notice that only later.
     */
    public void requireTable() {
        DataAccessException why = whyNoTable();
        if (why == null) {
            checkCase();
            return;
        }
        String noTable = "The database has no table '" + store.table()
                + "', in which the children are to be kept, or does not let the application read it: "
                + NestedExceptionUtils.getMostSpecificCause(why).getMessage();
        if (missingScript != null) {
            throw new InvalidSupervisorSetupException(
                    noTable + ". The database is " + product() + ", and the library has no script " + missingScript,
                    "Set distributed-supervisor.store.platform=generic if the database has the types BOOLEAN and BLOB."
                            + " Otherwise set distributed-supervisor.store.schema to a script of your own, or create"
                            + " the table yourself.",
                    why);
        }
        throw new InvalidSupervisorSetupException(
                noTable,
                "Set distributed-supervisor.store.initialize-schema=always to have it created, or create it yourself with"
                        + " a script of io/github/distributedsupervisor/boot/store.",
                why);
    }

    private void checkCase() {
        if (!ignoresCase()) {
            return;
        }
        String problem = "The column child_name of the table '" + store.table()
                + "' ignores case, so the children 'cart:a' and 'cart:A' would share one row.";
        String action = "Give the column a case-sensitive type or collation, such as utf8mb4_bin.";
        throw new InvalidSupervisorSetupException(problem, action);
    }

    /** Compares two letters by the rules of the column, without reading or writing a row. */
    private boolean ignoresCase() {
        String sql = "SELECT CASE WHEN COALESCE(MAX(child_name), 'a') = 'A' THEN 1 ELSE 0 END FROM " + store.table()
                + " WHERE 1 = 0";
        try {
            return jdbc.queryForList(sql, Integer.class).contains(1);
        } catch (DataAccessException e) {
            LOGGER.debug("The database does not tell whether names are case-sensitive", e);
            return false;
        }
    }

    private @Nullable DataAccessException whyNoTable() {
        try {
            jdbc.query("SELECT child_name, content FROM " + store.table() + " WHERE 1 = 0", row -> {});
            return null;
        } catch (DataAccessException e) {
            return e;
        }
    }
}
