package io.github.distributedsupervisor.boot.internal.transactions;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.store.Dialect;
import io.github.distributedsupervisor.boot.internal.store.SupportedDatabases;
import io.github.distributedsupervisor.internal.transactions.Permits;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.util.StringUtils;

/** Finds transaction managers as Spring does, and accepts only those whose transactions can write the rows of the children. */
public final class TransactionManagers {

    private static final Logger LOGGER = LoggerFactory.getLogger(TransactionManagers.class);
    private static final String HANDLING_MODE = "hibernate.connection.handling_mode";
    private static final Duration LONG_WAIT = Duration.ofSeconds(2);

    /** The size of HikariCP's pool by default. */
    private static final int USUAL_POOL = 10;

    private final ConfigurableListableBeanFactory beanFactory;
    private final DataSource ofStore;
    private final Map<DataSource, Boolean> withTables = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final String table;
    private final boolean tableExists;
    private final IdentityHashMap<DataSource, Permits> permits = new IdentityHashMap<>();

    /** @param permits shared by all managers of the data source */
    record Manager(
            AbstractPlatformTransactionManager spring, DataSource dataSource, Permits permits, AtomicBoolean warned) {

        /** Turns leave half of the pool free, so a long wait means that the application holds the rest. */
        void noteWait(String child, Duration waited) {
            if (waited.compareTo(LONG_WAIT) > 0 && !warned.getAndSet(true)) {
                LOGGER.warn(
                        "Child '{}' has waited {} ms for a connection. If the database is up, its pool is exhausted, probably by"
                                + " requests that call a child while they hold a connection. Call children outside transactions,"
                                + " and set spring.jpa.open-in-view=false. This is logged only once.",
                        child,
                        waited.toMillis());
            }
        }
    }

    /** @param tableExists false where the test kit keeps the rows in memory */
    public TransactionManagers(
            ConfigurableListableBeanFactory beanFactory, DataSource ofStore, String table, boolean tableExists) {
        this.beanFactory = beanFactory;
        this.ofStore = ofStore;
        this.table = table;
        this.tableExists = tableExists;
    }

    /** @param who names what is transactional, at the beginning of a sentence */
    void requireDatabase(String who) {
        if (SupportedDatabases.requireForMode(ofStore) == Dialect.MYSQL) {
            throw new InvalidSupervisorSetupException(
                    who
                            + " is transactional, which works with PostgreSQL and H2, but not with MySQL or MariaDB. There, a"
                            + " deadlock that a method catches would let its state commit without its SQL.",
                    "Use PostgreSQL, or remove transactional = true.");
        }
    }

    /** @param qualifier empty for the default */
    synchronized Manager find(String who, @Nullable String qualifier) {
        TransactionManager found = beanOf(who, qualifier);
        DataSource dataSource = dataSourceOf(found);
        if (!(found instanceof AbstractPlatformTransactionManager manager)
                || manager.getTransactionSynchronization() == AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER
                || dataSource == null) {
            throw new InvalidSupervisorSetupException(
                    who + " must commit together with its child, but its transaction manager, a "
                            + found.getClass().getName() + ", does not share its JDBC connection.",
                    "Use the JdbcTransactionManager or the JpaTransactionManager of the database that has the table '"
                            + table + "'.");
        }
        requireHeldConnection(who, manager);
        if (!permits.containsKey(dataSource)) {
            requireSameTable(who, dataSource);
            permits.put(dataSource, new Permits(Math.max(1, sizeOf(dataSource) / 2)));
        }
        return new Manager(manager, dataSource, permits.get(dataSource), warned);
    }

    private TransactionManager beanOf(String who, @Nullable String qualifier) {
        try {
            if (StringUtils.hasText(qualifier)) {
                return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beanFactory, TransactionManager.class, qualifier);
            }
            TransactionManagementConfigurer configurer = beanFactory
                    .getBeanProvider(TransactionManagementConfigurer.class)
                    .getIfUnique();
            return configurer != null
                    ? configurer.annotationDrivenTransactionManager()
                    : beanFactory.getBean(TransactionManager.class);
        } catch (BeansException e) {
            throw new InvalidSupervisorSetupException(
                    who + " has @Transactional, but its transaction manager is not found: " + e.getMessage(),
                    "Define one, mark one with @Primary, or name it in the annotation.",
                    e);
        }
    }

    /** By its property, so that JPA need not be there. */
    static @Nullable DataSource dataSourceOf(Object manager) {
        BeanWrapper properties = new BeanWrapperImpl(manager);
        return properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource found
                ? found
                : null;
    }

    /** The warning by which PostgreSQL reports an unconfirmed commit is read from the connection afterwards. */
    private static void requireHeldConnection(String who, Object manager) {
        BeanWrapper properties = new BeanWrapperImpl(manager);
        String path = "entityManagerFactory.properties";
        if (properties.isReadableProperty(path)
                && properties.getPropertyValue(path) instanceof Map<?, ?> settings
                && String.valueOf(settings.get(HANDLING_MODE))
                        .toUpperCase(Locale.ROOT)
                        .contains("RELEASE")) {
            throw new InvalidSupervisorSetupException(
                    who + " must commit together with its child, but " + HANDLING_MODE
                            + " lets Hibernate give the connection" + " back before that commit is confirmed.",
                    "Remove that property. With spring.jpa.open-in-view=false, a connection is held only for a transaction anyway.");
        }
    }

    /** Whether a transaction of this data source can write the supervisor's tables. It may ask that connection. */
    boolean hasTables(DataSource dataSource) {
        Boolean known = withTables.get(dataSource);
        if (known == null) {
            known = differenceOf(dataSource) == null;
            withTables.put(dataSource, known);
        }
        return known;
    }

    /** The store may have a pool of its own for the same database. */
    private @Nullable String differenceOf(DataSource dataSource) {
        try {
            return dataSource.equals(ofStore) || placeOfTable(dataSource).equals(placeOfTable(ofStore))
                    ? null
                    : "its table is another one";
        } catch (BadSqlGrammarException e) {
            return e.getMostSpecificCause().getMessage();
        }
    }

    private void requireSameTable(String who, DataSource dataSource) {
        String difference = differenceOf(dataSource);
        if (difference != null) {
            throw new InvalidSupervisorSetupException(
                    who
                            + " must commit together with its child, but its transaction manager has another DataSource than the"
                            + " table '" + table + "' of the supervisor: " + difference + ".",
                    "Keep the supervisor's tables in the database of that transaction manager, or remove transactional = true.");
        }
    }

    private Map<String, ?> placeOfTable(DataSource dataSource) {
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        if (tableExists) {
            jdbc.execute("SELECT 1 FROM " + table + " WHERE 1 = 0");
        }
        return SupportedDatabases.requireForMode(ofStore) == Dialect.POSTGRESQL
                ? jdbc.queryForMap(
                        "SELECT current_database() AS d, extract(epoch FROM pg_postmaster_start_time()) AS s, CAST(to_regclass(?) AS oid) AS t",
                        table)
                : jdbc.queryForMap("SELECT DATABASE() AS d, DATABASE_PATH() AS p, CURRENT_SCHEMA AS s");
    }

    private int sizeOf(DataSource dataSource) {
        DataSourcePoolMetadata pool = new CompositeDataSourcePoolMetadataProvider(beanFactory
                        .getBeanProvider(DataSourcePoolMetadataProvider.class)
                        .orderedStream()
                        .toList())
                .getDataSourcePoolMetadata(dataSource);
        Integer most = pool == null ? null : pool.getMax();
        return most == null || most < 1 ? USUAL_POOL : most;
    }

    /** Creates what reports the SQL that is not part of a turn. Called once, before the first transactional child starts. */
    OutsideSql watchAll() {
        OutsideSql outside = new OutsideSql();
        beanFactory.getBeanProvider(JdbcTemplate.class).forEach(outside::listenTo);
        beanFactory.getBeanProvider(ConfigurableTransactionManager.class).forEach(outside::listenTo);
        return outside;
    }
}
