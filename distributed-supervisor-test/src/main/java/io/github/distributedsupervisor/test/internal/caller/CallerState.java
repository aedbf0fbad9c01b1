package io.github.distributedsupervisor.test.internal.caller;

import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.springframework.util.ClassUtils;

/** The transaction that a caller has bound to its thread. The default methods are for an application without JDBC. */
public interface CallerState {

    static CallerState create() {
        return ClassUtils.isPresent(
                        "org.springframework.jdbc.datasource.ConnectionHolder", CallerState.class.getClassLoader())
                ? new CallerTransaction()
                : new CallerState() {};
    }

    default void runWithout(Runnable turns) {
        turns.run();
    }

    /** Returns a data source that gives turns the connection of the test's transaction. */
    default Object share(DataSource source, BooleanSupplier inTurn) {
        return source;
    }

    /** Takes the current transaction, if any, for that of the test. */
    default void testBegins() {}

    /** What the test has not flushed by now is never flushed. */
    default void testEnds() {}

    /** Whether a message is sent in the transaction of the test. That never commits, so the message counts at once. */
    default boolean sendsInTest() {
        return false;
    }

    /** Lets the current transaction, if any, call entities until the result is run. */
    default Runnable exemptTest() {
        return () -> {};
    }

    /** Fails if such a message may have been rolled back. */
    default void requireNoDoubt() {}

    default void forgetSends() {}

    /** Returns false without a transaction. */
    default boolean whenCommitted(Runnable action) {
        return false;
    }
}
