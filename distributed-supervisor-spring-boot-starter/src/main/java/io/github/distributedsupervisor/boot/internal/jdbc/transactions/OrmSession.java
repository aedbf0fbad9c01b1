package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The session of a mapper that goes on working after Spring has told it to commit. */
interface OrmSession {

    /** That of this thread's transaction; null unless the manager uses Hibernate. */
    static @Nullable OrmSession of(Object manager) {
        return Libraries.HIBERNATE ? HibernateSession.find(manager) : null;
    }

    /** Runs an action after the last flush and all else that precedes the commit. An exception rolls back. */
    void beforeCommit(Runnable action);

    /** What the mapper throws when the connection fails to commit. */
    RuntimeException failedCommit(SQLException failure);

    /** Runs an action after the commit, ahead of the callbacks that are registered later and the listeners of the mapper. */
    void afterCommit(Runnable action);

    /** Whether it has borrowed its connection, which it may put off until its first statement. */
    boolean hasConnection();

    /** False as soon as the database has committed or rolled back. */
    boolean isInTransaction();

    /** Ends a transaction that Spring has left active. Until then, even a closed session keeps its connection. */
    void rollBackIfActive();

    void bypassCache();
}
