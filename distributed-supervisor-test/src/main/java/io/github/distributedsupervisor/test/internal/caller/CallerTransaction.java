package io.github.distributedsupervisor.test.internal.caller;

import io.github.distributedsupervisor.internal.bridge.TransactionOfTest;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Suspends the transaction of a caller, so that Spring begins and commits those of the turns as on a node. In the transaction
 * of a test, they get a {@link SavepointConnection} instead of a connection of the pool.
 */
final class CallerTransaction implements CallerState {

    private static final boolean JPA = ClassUtils.isPresent(
            "org.springframework.orm.jpa.EntityManagerHolder", CallerTransaction.class.getClassLoader());

    private static final Logger LOG = LogText.logger(CallerTransaction.class);

    private final List<Object> sources = new CopyOnWriteArrayList<>();
    private final AtomicBoolean written = new AtomicBoolean();
    private final AtomicBoolean testTransactionOpen = new AtomicBoolean();
    private volatile @Nullable String nameOfTest;
    private volatile boolean testRuns;
    private volatile boolean sentInTest;

    /** The resources of the test's transaction while turns run in it. */
    private volatile Map<Object, Object> shared = Map.of();

    @Override
    public void testBegins() {
        nameOfTest = TransactionSynchronizationManager.getCurrentTransactionName();
        testRuns = true;
        watchTestTransaction();
    }

    /** Notes when the test's transaction ends. {@code TestTransaction} can end it early, and start another. */
    private void watchTestTransaction() {
        if (isOfTest() && !testTransactionOpen.getAndSet(true)) {
            whenCompleted(status -> testTransactionOpen.set(false));
        }
    }

    @Override
    public void testEnds() {
        testRuns = false;
    }

    private boolean isOfTest() {
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        return TransactionSynchronizationManager.isActualTransactionActive() && name != null && name.equals(nameOfTest);
    }

    @Override
    public Runnable exemptTest() {
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        return name == null ? () -> {} : new TransactionOfTest(name, new JoinedService()::writingTransaction).begin();
    }

    @Override
    public void runWithout(Runnable turns) {
        watchTestTransaction();
        Map<Object, Object> resources = Map.copyOf(TransactionSynchronizationManager.getResourceMap());
        boolean withEntities = JPA && testRuns && isOfTest();
        if (withEntities) {
            ManagedEntities.flush(resources.values());
        }
        shared = isOfTest() ? resources : Map.of();
        Runnable resume = suspend(resources);
        try {
            turns.run();
        } finally {
            shared = Map.of();
            resume.run();
        }
        if (written.getAndSet(false) && withEntities) {
            ManagedEntities.refresh(resources.values());
        }
    }

    /** A transaction manager would leave synchronization on, and an entity manager that is open for a request bound. */
    private static Runnable suspend(Map<Object, Object> resources) {
        List<TransactionSynchronization> callbacks = TransactionSynchronizationManager.isSynchronizationActive()
                ? TransactionSynchronizationManager.getSynchronizations()
                : null;
        String name = TransactionSynchronizationManager.getCurrentTransactionName();
        Integer isolation = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        boolean readOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        boolean active = TransactionSynchronizationManager.isActualTransactionActive();
        resources.keySet().forEach(TransactionSynchronizationManager::unbindResourceIfPossible);
        TransactionSynchronizationManager.clear();
        return () -> {
            resources.forEach(TransactionSynchronizationManager::bindResource);
            TransactionSynchronizationManager.setCurrentTransactionName(name);
            TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(isolation);
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
            TransactionSynchronizationManager.setActualTransactionActive(active);
            if (callbacks != null) {
                TransactionSynchronizationManager.initSynchronization();
                callbacks.forEach(TransactionSynchronizationManager::registerSynchronization);
            }
        };
    }

    @Override
    public Object share(DataSource source, BooleanSupplier inTurn) {
        if (source instanceof TransactionAwareDataSourceProxy aware) { // a transaction manager uses its target
            DataSource target = Objects.requireNonNull(aware.getTargetDataSource());
            aware.setTargetDataSource(sources.contains(target) ? target : (DataSource) share(target, inTurn));
            return aware;
        }
        int modifiers = source.getClass().getModifiers();
        ProxyFactory factory = new ProxyFactory(source);
        factory.setProxyTargetClass(Modifier.isPublic(modifiers) && !Modifier.isFinal(modifiers));
        factory.addAdvice((MethodInterceptor) call -> {
            ConnectionHolder holder = call.getMethod().getName().equals("getConnection") && inTurn.getAsBoolean()
                    ? holderFor(((ProxyMethodInvocation) call).getProxy())
                    : null;
            return holder == null
                    ? call.proceed()
                    : SavepointConnection.on(holder.getConnection(), () -> written.set(true));
        });
        Object proxy = factory.getProxy();
        sources.add(proxy);
        return proxy;
    }

    /** Another post-processor may have wrapped the bean once more, and Spring then knows only that wrapper. */
    private @Nullable ConnectionHolder holderFor(Object source) {
        for (Map.Entry<Object, Object> each : shared.entrySet()) {
            if (each.getValue() instanceof ConnectionHolder holder
                    && (source.equals(each.getKey()) || sources.size() == 1)) {
                return holder;
            }
        }
        if (testRuns && testTransactionOpen.get()) {
            LOG.warn(
                    "child '{}' does not join the transaction of the test {}, because it is called from another thread or transaction, or"
                            + " uses another DataSource. It does not see the fixture, and its rows stay",
                    CurrentChild.name(),
                    nameOfTest);
        }
        return null;
    }

    @Override
    public boolean sendsInTest() {
        if (isOfTest()) {
            sentInTest = true;
        }
        return isOfTest();
    }

    @Override
    public void requireNoDoubt() {
        if (sentInTest
                && TransactionSynchronizationManager.getResourceMap().values().stream()
                        .anyMatch(each -> each instanceof ConnectionHolder holder && holder.isRollbackOnly())) {
            throw new IllegalStateException(
                    "a bean has rolled back inside the transaction of the test, which takes back neither its rows nor"
                            + " its messages and events. To test that rollback, put @Transactional(propagation = NOT_SUPPORTED) on the test method");
        }
    }

    @Override
    public void forgetSends() {
        sentInTest = false;
    }

    @Override
    public boolean whenCommitted(Runnable action) {
        return whenCompleted(status -> {
            if (status == TransactionSynchronization.STATUS_COMMITTED) {
                action.run();
            }
        });
    }

    private static boolean whenCompleted(IntConsumer action) {
        boolean active = TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
        if (active) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    action.accept(status);
                }
            });
        }
        return active;
    }
}
