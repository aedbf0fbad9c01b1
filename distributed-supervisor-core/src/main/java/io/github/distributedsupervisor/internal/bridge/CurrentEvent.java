package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The durable event that a thread is handling. */
public final class CurrentEvent {

    private static final ThreadLocal<@Nullable String> ID = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable Numbered> ATTEMPT = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable ServiceTransactions> SERVICES = new ThreadLocal<>();

    private static final ThreadLocal<@Nullable List<String>> BATCH = new ThreadLocal<>();

    private CurrentEvent() {}

    /** Null unless the method takes a list of events. Then {@link #id} is that of the first. */
    public static @Nullable List<String> idsOfBatch() {
        return BATCH.get();
    }

    /** The ids of all events that this thread is handling. */
    public static List<String> ids() {
        List<String> batch = BATCH.get();
        return batch != null ? batch : Stream.ofNullable(ID.get()).toList();
    }

    public static @Nullable Object inBatch(List<String> ids, Transactions.Code code) throws Throwable {
        BATCH.set(ids);
        try {
            return code.run();
        } finally {
            BATCH.remove();
        }
    }

    public static @Nullable String id() {
        return ID.get();
    }

    public static @Nullable Numbered attempt() {
        return ATTEMPT.get();
    }

    /** Names the listener whose transaction this thread runs; empty for any other code. */
    public static Optional<String> listener() {
        return CurrentChild.isListener()
                ? Optional.of(CurrentChild.describeListener(CurrentChild.name()))
                : Optional.empty();
    }

    /** Empty unless the transactions that this thread begins are bounded. */
    public static Optional<ServiceTransactions> services() {
        return Optional.ofNullable(SERVICES.get());
    }

    public static @Nullable Object during(
            String id, Numbered attempt, @Nullable ServiceTransactions services, Transactions.Code code)
            throws Throwable {
        ATTEMPT.set(attempt);
        ID.set(id);
        SERVICES.set(services);
        try {
            return code.run();
        } finally {
            services().ifPresent(ServiceTransactions::release); // Spring does not report each end
            SERVICES.remove();
            ID.remove();
            ATTEMPT.remove();
        }
    }
}
