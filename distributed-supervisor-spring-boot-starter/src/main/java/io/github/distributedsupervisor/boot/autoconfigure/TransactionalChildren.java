package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.transactions.TransactionalMethods;
import io.github.distributedsupervisor.boot.once.OncePerClusterBeans;
import io.github.distributedsupervisor.internal.transactions.DurableClasses;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Refuses at the start what is declared transactional, but could not be atomic. */
final class TransactionalChildren {

    private TransactionalChildren() {}

    static void check(ConfigurableListableBeanFactory beanFactory, SupervisorProperties properties) {
        for (ChildTypes.Entry entry : ChildTypes.find(beanFactory).byType().values()) {
            if (DurableClasses.isTransactional(entry.childClass())) {
                requireRows(entry.childClass().getName(), properties);
                beanFactory.getBean(TransactionalMethods.class).checkChild(entry.childClass());
            }
        }
        beanFactory
                .getBeanProvider(OncePerClusterBeans.class)
                .ifAvailable(once -> once.forEachTransactional((type, method) -> {
                    requireRows(type.getName() + "." + method.getName(), properties);
                    beanFactory.getBean(TransactionalMethods.class).checkJob(type, method);
                }));
    }

    private static void requireRows(String who, SupervisorProperties properties) {
        if (properties.cluster().type() != ClusterType.DATABASE
                || properties.cluster().records() != RecordPlace.DATABASE) {
            throw new InvalidSupervisorSetupException(
                    who + " is transactional, so its row in the application's database must own it.",
                    "Set distributed-supervisor.store.type=jdbc, distributed-supervisor.cluster.type=database and"
                            + " distributed-supervisor.cluster.records=database.");
        }
    }
}
