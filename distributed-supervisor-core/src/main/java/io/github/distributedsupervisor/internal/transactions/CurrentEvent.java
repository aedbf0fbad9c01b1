package io.github.distributedsupervisor.internal.transactions;

import org.jspecify.annotations.Nullable;

/** The id of the durable event that a thread is handling. */
public final class CurrentEvent {

    private static final ThreadLocal<@Nullable String> ID = new ThreadLocal<>();

    private CurrentEvent() {}

    public static @Nullable String id() {
        return ID.get();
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
