package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.lang.reflect.Method;

/** A child whose runs call a method of a bean. The transaction of a run is that of this method. */
public interface TransactionalJob {

    Class<?> beanClass();

    Method method();

    /** Called when the method has ended, so that the time of the next run commits with its SQL. */
    void planNextRun();

    /** Whether an exception of the method means that the run is repeated, so that it must not commit. */
    boolean isRepeatedAfter(Throwable failure);
}
