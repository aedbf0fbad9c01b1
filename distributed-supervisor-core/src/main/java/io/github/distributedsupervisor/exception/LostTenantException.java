package io.github.distributedsupervisor.exception;

import java.io.Serial;

/**
 * A child or a durable listener would have used the database for another tenant than that of its caller, because the tenant has not
 * travelled with the call, message or event. No session, transaction or statement has begun, and the work has failed as after any other
 * exception. A transaction manager may have wrapped this one.
 *
 * <p>The starter sends the answer of the application's {@code CurrentTenantIdentifierResolver} along. If the resolver answers
 * differently on the receiving thread, it is refused for as long as it gives that answer. So code that uses no session, or that
 * sets the tenant before it opens one, is not affected. A transaction of a {@code JpaTransactionManager} always opens one.
 *
 * <p>The target of an {@code AbstractRoutingDataSource} is compared in the same way when a transaction begins, also if it borrows
 * its connection later. Without a transaction, it is compared for each statement of Hibernate, and of singleton beans of
 * {@code JdbcTemplate}, jOOQ and MyBatis, including Spring Boot's {@code JdbcClient}. Other code that takes a connection from the data
 * source is not checked, such as {@code JdbcClient.create(dataSource)}. A replica that is chosen for
 * read-only transactions makes no difference.
 *
 * <p>Nothing is compared if a derived value or the owner of an entity replaces that of the caller, or if the resolver throws an
 * exception or returns null. Work without a caller, such as {@code onStart} or a reminder, and the threads that your code starts
 * are not checked. So an application with entities does not start if it has a resolver or a router, and its tenant is unknown. That
 * leaves out a router whose key depends on whether the transaction is read-only.
 *
 * <p>The remedy is a {@code ThreadLocalAccessor} for the tenant's id, whose value the resolver reads. If the difference is intended,
 * or if your code passes the tenant to Hibernate's session builder, add {@code database-tenant} to
 * {@code distributed-supervisor.propagate-except}.
 *
 * @since 0.7.0
 */
public final class LostTenantException extends SupervisorException {

    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message.
     *
     * @param message what happened and what to do
     */
    public LostTenantException(String message) {
        super(message);
    }
}
