package io.github.distributedsupervisor.internal.messaging;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Notices a call to a transactional child from a transaction, whose locks that child may need. Used on the caller's thread. */
public final class CallerTransactions {

    private static final Logger LOG = LogText.logger(CallerTransactions.class);
    private static final int MOST_WARNINGS = 100;

    private final Supplier<@Nullable String> writing;
    private final Predicate<String> isTransactional;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    /** @param writing gives the name of this thread's transaction; null if it has none, or only reads */
    public CallerTransactions(Supplier<@Nullable String> writing, Predicate<String> isTransactional) {
        this.writing = writing;
        this.isTransactional = isTransactional;
    }

    /** The name of this thread's transaction; null if it has none, or only reads. */
    @Nullable
    String current() {
        return writing.get();
    }

    /** A sentence to be appended to a timeout; empty outside a transaction. */
    static String ofTimeout(@Nullable String transaction) {
        return transaction == null ? "" : ". It was called in " + advice(transaction);
    }

    /** Warns of a call from this thread, if it has such a transaction. */
    public void called(String child) {
        called(child, current());
    }

    /** Warns once for each name of a transaction. */
    void called(String child, @Nullable String transaction) {
        if (transaction != null
                && warned.size() < MOST_WARNINGS
                && isTransactional.test(child)
                && warned.add(transaction)) {
            LOG.warn("child '{}' is called in {}", child, advice(transaction));
        }
    }

    private static String advice(String transaction) {
        return (transaction.isEmpty() ? "a transaction" : "the transaction " + transaction)
                + ". A child commits by itself, even if its caller rolls back, and waits for each row that the caller has"
                + " changed. Send it a durable message with supervisor.messages(), or call it outside the transaction";
    }
}
