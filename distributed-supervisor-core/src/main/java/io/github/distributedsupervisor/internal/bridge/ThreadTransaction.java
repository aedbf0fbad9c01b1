package io.github.distributedsupervisor.internal.bridge;

import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the application's transaction on the current thread. The starter registers an implementation as a service. */
public interface ThreadTransaction {

    /** The implementation on the class path. Without one, no thread has a transaction. */
    static ThreadTransaction load() {
        return ServiceLoader.load(ThreadTransaction.class, ThreadTransaction.class.getClassLoader())
                .findFirst()
                .orElse(() -> null);
    }

    /** The name of the transaction, which can be empty. Null if there is none, it only reads, or it has committed. */
    @Nullable
    String writingTransaction();

    /**
     * Tells how the transaction has ended, or that it has gone back to an earlier savepoint. Returns false, and tells nothing,
     * if there is none or it has committed.
     */
    default boolean whenCompleted(Consumer<CommitOutcome> listener) {
        return false;
    }
}
