package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The durable event that a thread is handling. */
public final class CurrentEvent {

    private static final ThreadLocal<@Nullable String> ID = new ThreadLocal<>();

    private CurrentEvent() {}

    public static @Nullable String id() {
        return ID.get();
    }

    /** Names the listener whose transaction this thread runs; empty for any other code. */
    public static Optional<String> listener() {
        return CurrentChild.isListener()
                ? Optional.of(CurrentChild.describeListener(CurrentChild.name()))
                : Optional.empty();
    }

    public static @Nullable Object during(String id, Transactions.Code code) throws Throwable {
        ID.set(id);
        try {
            return code.run();
        } finally {
            ID.remove();
        }
    }
}
