package io.github.distributedsupervisor.boot.internal.transactions;

import java.lang.reflect.Method;

/** A child whose runs call a method of a bean. The transaction of a run is that of this method. */
public interface TransactionalJob {

    Class<?> beanClass();

    Method method();
}
