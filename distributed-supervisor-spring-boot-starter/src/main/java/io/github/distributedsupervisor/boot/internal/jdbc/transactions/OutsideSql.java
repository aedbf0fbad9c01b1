package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.internal.bridge.CurrentEvent;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reports SQL that the thread of a transactional child commits apart from the child's state, once for each method. It sees
 * the transactions of the application's managers, and the writes of {@code JdbcClient}, {@code JdbcTemplate}, jOOQ and MyBatis
 * without one. In a turn of an entity, it refuses that SQL. It sees only templates that are beans, and what is built on
 * them, because the application's {@code DataSource} is not wrapped.
 */
final class OutsideSql {

    private static final Logger LOGGER = LogText.logger(OutsideSql.class);

    @SuppressWarnings("ThreadLocalUsage") // one for each application, and emptied after each turn
    private final ThreadLocal<@Nullable Watch> watches = new ThreadLocal<>();

    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private final Map<String, Boolean> independent = new ConcurrentHashMap<>();
    private final Map<DataSource, Boolean> probedFirst = new ConcurrentHashMap<>();

    private record Watch(
            String child,
            String method,
            String advice,
            boolean refuses,
            AtomicReference<@Nullable SeparateSqlException> refused,
            Map<TransactionExecution, WriteProbe> probes) {

        Watch(String child, String method, String advice, boolean refuses) {
            this(child, method, advice, refuses, new AtomicReference<>(), new WeakHashMap<>(0));
        }
    }

    @Nullable
    SeparateSqlException refused() {
        Watch watch = watches.get();
        return watch == null ? null : watch.refused().get();
    }

    /** Watches code that runs without a transaction of its turn, until the result is run. */
    Runnable watch(String child, Class<?> type, @Nullable Method method) {
        String name =
                method == null ? "a timer or stream of " + type.getName() : type.getName() + "." + method.getName();
        boolean starts = method != null && method.getName().equals("onStart");
        boolean refuses = ChildClass.of(type).entity() && !starts;
        if (!refuses && reported.contains(name)) {
            return () -> {};
        }
        String advice = method == null || starts
                ? "Set a reminder there, and write in an onSchedule with @Transactional"
                : "Put @Transactional on that method of the child. It is not enough on a bean or on another method that it calls";
        watches.set(new Watch(child, name, advice, refuses));
        return this::endWatch;
    }

    /** Watches for further transactions beside that of a turn, until the result is run. */
    Runnable watchBeside(String child, String method) {
        watches.set(new Watch(
                child,
                method,
                "SQL under REQUIRES_NEW, or in another database, never rolls back with the turn",
                false));
        return this::endWatch;
    }

    private void endWatch() {
        watches.set(null);
    }

    /** Called once, before the first transactional child starts. */
    static OutsideSql of(BeanFactory beanFactory) {
        OutsideSql outside = new OutsideSql();
        SqlClients.wrapDataSources(beanFactory, outside::watched);
        SqlClients.managers(beanFactory).forEach(outside::listenTo);
        if (Libraries.JOOQ) {
            WithJooq.watch(beanFactory, outside::beforeStatement);
        }
        return outside;
    }

    private DataSource watched(DataSource given) {
        return new WatchedDataSource(given, () -> watches.get() != null, () -> report("without a transaction"));
    }

    private void beforeStatement(Connection connection, String sql) {
        try {
            if (watches.get() != null && WatchedDataSource.writes(sql) && connection.getAutoCommit()) {
                report("without a transaction");
            }
        } catch (SQLException e) {
            LOGGER.debug("Cannot ask whether a connection has a transaction", e); // then the statement fails too
        }
    }

    private void listenTo(ConfigurableTransactionManager manager) {
        DataSource ofManager = TransactionManagers.dataSourceOf(manager);
        manager.addListener(new TransactionExecutionListener() {

            @Override
            public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
                Watch watch = watches.get();
                if (failure == null && watch != null && mustNotWrite(transaction, watch)) {
                    watch.probes().put(transaction, probeOf(ofManager));
                }
            }

            @Override
            public void beforeCommit(TransactionExecution transaction) {
                Watch watch = watches.get();
                if (watch != null
                        && mustNotWrite(transaction, watch)
                        && hasWritten(
                                transaction, ofManager, watch.probes().getOrDefault(transaction, WriteProbe.LATE))) {
                    report("in the transaction '" + transaction.getTransactionName() + "'");
                }
            }
        });
    }

    private boolean mustNotWrite(TransactionExecution transaction, Watch watch) {
        return !reported.contains(watch.method())
                && transaction.isNewTransaction()
                && !transaction.isReadOnly()
                && !TurnTransaction.isOfTurn(transaction)
                && !(watch.refuses() && isIndependent(transaction));
    }

    /** A lazy connection is left alone where possible, because the application may not have chosen its database yet. */
    private boolean isProbedFirst(DataSource source) throws SQLException {
        Boolean known = probedFirst.get(source);
        if (known == null) {
            known = !source.isWrapperFor(LazyConnectionDataSourceProxy.class)
                    || (!source.isWrapperFor(AbstractRoutingDataSource.class) && WriteProbe.mustComeFirst(source));
            probedFirst.put(source, known);
        }
        return known;
    }

    private WriteProbe probeOf(@Nullable DataSource source) {
        try {
            if (source != null
                    && isProbedFirst(source)
                    && TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder) {
                return WriteProbe.atBeginning(holder.getConnection());
            }
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("Cannot ask what a session has written", e);
        }
        return WriteProbe.LATE;
    }

    /** Whether a method has asked for this transaction with {@code REQUIRES_NEW}. Spring tells a listener only its name. */
    private boolean isIndependent(TransactionExecution transaction) {
        return independent.computeIfAbsent(transaction.getTransactionName(), name -> {
            String owner = name.substring(0, Math.max(0, name.lastIndexOf('.')));
            if (!ClassUtils.isPresent(owner, null)) {
                return false;
            }
            Class<?> type = ClassUtils.resolveClassName(owner, null);
            TransactionAttributeSource source = new AnnotationTransactionAttributeSource(false);
            return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type))
                    .filter(method -> name.equals(owner + "." + method.getName()))
                    .map(method -> source.getTransactionAttribute(method, type))
                    .anyMatch(found -> found != null
                            && found.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        });
    }

    /** Many services have {@code @Transactional} on methods that only read. True when the database cannot be asked. */
    private static boolean hasWritten(TransactionExecution transaction, @Nullable DataSource source, WriteProbe probe) {
        if (source == null
                || !(TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder)) {
            return true;
        }
        if (transaction instanceof TransactionStatus status) {
            status.flush();
        }
        try {
            Connection connection = holder.getConnection();
            if (connection.isWrapperFor(SupervisorOfTest.NestedConnection.class)) {
                return connection.unwrap(SupervisorOfTest.NestedConnection.class).statements().stream()
                        .anyMatch(WatchedDataSource::writes);
            }
            return probe.hasWritten(connection);
        } catch (SQLException e) {
            LOGGER.debug("Cannot ask whether a transaction has written", e);
            return false; // then it cannot commit either
        }
    }

    private void report(String how) {
        Watch watch = watches.get();
        if (watch != null && watch.refuses()) {
            SeparateSqlException refusal = new SeparateSqlException(
                    "the entity '" + watch.child() + "' has tried to write to a database " + how + ", from "
                            + watch.method()
                            + ". That SQL would commit apart from its state, so neither is saved. " + watch.advice()
                            + ". For SQL that is meant to commit alone, call a bean's method with @Transactional(propagation = REQUIRES_NEW)");
            watch.refused().set(refusal);
            throw refusal;
        }
        if (watch == null || !reported.add(watch.method())) {
            return;
        }
        if (CurrentEvent.listener().isPresent()) {
            LOGGER.warn(
                    "The {} has written to a database {}, from {}. That SQL is not atomic with the listener's own"
                            + " transaction, so a retry writes it again. This is logged only once.",
                    CurrentEvent.listener().orElseThrow(),
                    how,
                    watch.method());
        } else {
            LOGGER.warn(
                    "The transactional child '{}' has written to a database {}, from {}. That SQL is not atomic with the"
                            + " child's state: after a crash it can be there without the state, or twice. {}. This is logged only once.",
                    watch.child(),
                    how,
                    watch.method(),
                    watch.advice());
        }
    }
}
