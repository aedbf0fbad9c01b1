package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.ManagerListener;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.SpringTransactions;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TransactionManagers;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TransactionalMethods;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TurnStatements;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.RowsOfTest;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.lang.reflect.Method;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Refuses at the start what is declared transactional but could not be atomic, and a worker with fast failover without rows. */
final class TransactionalChildren {

    private static final String NEEDS_ROW = ", so its row in the application's database must own it.";
    private static final String IS_TRANSACTIONAL = " is transactional" + NEEDS_ROW;

    private TransactionalChildren() {}

    static void check(ConfigurableListableBeanFactory beanFactory, SupervisorProperties properties, SetUp setUp) {
        if (!setUp.isDatabase()) {
            refuseInMemory(beanFactory, setUp);
            return;
        }
        if (beanFactory.getBeanNamesForType(DataSource.class).length > 0
                && ClassUtils.isPresent(
                        "org.springframework.jdbc.datasource.ConnectionHolder", beanFactory.getBeanClassLoader())) {
            ManagerListener.addToAll(beanFactory);
        }
        RowsOfTest ofTest = beanFactory.getBeanProvider(RowsOfTest.class).getIfAvailable();
        if (ofTest == null) {
            check(beanFactory, need -> beanFactory.getBean(TransactionalMethods.class));
        } else if (beanFactory.getBeanNamesForType(DataSource.class).length > 0) { // otherwise there is no SQL
            Supplier<TransactionalMethods> methods = SingletonSupplier.of(() -> withoutTable(beanFactory, properties));
            check(beanFactory, need -> methods.get());
            ofTest.commitWith(() -> new SpringTransactions(methods.get(), TurnStatements.WITHOUT_ROW, null));
        }
    }

    /** @param methods gets a sentence that says who needs the database */
    private static void check(
            ConfigurableListableBeanFactory beanFactory, Function<String, TransactionalMethods> methods) {
        for (ChildTypes.Entry entry : ChildTypes.find(beanFactory).byType().values()) {
            if (ChildClass.of(entry.childClass()).transactional()) {
                check(entry.childClass(), methods);
            }
        }
        beanFactory
                .getBeanProvider(OncePerClusterChildren.class)
                .ifAvailable(once -> once.forEachTransactional((type, method) -> checkJob(
                        methods.apply(type.getName() + "." + method.getName() + IS_TRANSACTIONAL), type, method)));
        beanFactory.getBeanProvider(DurableListeners.class).stream()
                .flatMap(listeners -> listeners.all().stream())
                .forEach(listener -> {
                    methods.apply("The durable listener " + listener
                                    + " keeps its events in the application's database.")
                            .checkListener(listener.beanClass(), listener.method());
                    listener.bean(); // its proxy must not change while it is used
                });
    }

    private static void checkJob(TransactionalMethods methods, Class<?> type, Method method) {
        try {
            methods.checkJob(type, method);
        } catch (InvalidSupervisorSetupException e) {
            throw new InvalidSupervisorSetupException(
                    String.valueOf(e.getMessage()),
                    e.action() + " If the job may run again after its commit, you can instead write"
                            + " @OncePerCluster(transactional = false).");
        }
    }

    private static void check(Class<?> type, Function<String, TransactionalMethods> methods) {
        try {
            methods.apply(type.getName() + IS_TRANSACTIONAL).checkChild(type);
        } catch (InvalidSupervisorSetupException e) {
            String advice = ChildClass.adviceIfImplied(type);
            throw advice.isEmpty()
                    ? e
                    : new InvalidSupervisorSetupException(e.getMessage() + advice, e.action(), e.getCause());
        }
    }

    private static TransactionalMethods withoutTable(
            ConfigurableListableBeanFactory beanFactory, SupervisorProperties properties) {
        DataSource ofStore = beanFactory.containsBean(Pools.STORE_BEAN)
                ? beanFactory.getBean(Pools.STORE_BEAN, DataSource.class)
                : beanFactory.getBean(DataSource.class);
        return new TransactionalMethods(
                beanFactory,
                new TransactionManagers(beanFactory, ofStore, properties.store().table()));
    }

    private static void refuseInMemory(ConfigurableListableBeanFactory beanFactory, SetUp setUp) {
        for (ChildTypes.Entry entry : ChildTypes.find(beanFactory).byType().values()) {
            ChildClass type = ChildClass.of(entry.childClass());
            if (type.fastFailover() && !type.entity()) {
                throw refusal(entry.childClass().getName() + " has fastFailover" + NEEDS_ROW, setUp);
            }
        }
        check(beanFactory, need -> {
            throw refusal(need, setUp);
        });
    }

    private static InvalidSupervisorSetupException refusal(String need, SetUp setUp) {
        return new InvalidSupervisorSetupException(
                need + " But the set-up is " + setUp + ".",
                "Use the database set-up. It needs spring-boot-starter-jdbc and a driver, and none of"
                        + " distributed-supervisor.cluster.type=network, cluster.members, cluster.kubernetes.service-dns"
                        + " and min-nodes. Stop all nodes of a running cluster first.");
    }
}
