package io.github.distributedsupervisor.internal.bridge;

import org.jspecify.annotations.Nullable;

/**
 * The transaction in which Spring runs a test on this thread. It does not count as one of the application.
 *
 * @param joined finds a service that would have begun its own transaction outside the test
 */
public record TransactionOfTest(String name, ThreadTransaction joined) {

    private static final ThreadLocal<@Nullable TransactionOfTest> CURRENT = new ThreadLocal<>();

    /** Exempts this transaction until the result is run. */
    public Runnable begin() {
        CURRENT.set(this);
        return CURRENT::remove;
    }

    /** Whether the transaction with this name is that of the test, which never commits. */
    public static boolean isOfTest(@Nullable String ofThread) {
        TransactionOfTest test = CURRENT.get();
        return test != null && test.name.equals(ofThread);
    }

    /** The name of the application's transaction, given that of the thread; null for none. */
    public static @Nullable String ofApplication(@Nullable String ofThread) {
        TransactionOfTest test = ofThread == null ? null : CURRENT.get();
        return test != null && test.name.equals(ofThread) ? test.joined.writingTransaction() : ofThread;
    }
}
