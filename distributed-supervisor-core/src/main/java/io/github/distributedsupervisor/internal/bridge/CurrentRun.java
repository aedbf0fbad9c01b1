package io.github.distributedsupervisor.internal.bridge;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells a transaction of Spring in the reminder or job of this thread that it must not commit. */
public final class CurrentRun {

    private static final ThreadLocal<@Nullable Retry> RETRY = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable Numbered> ATTEMPT = new ThreadLocal<>();

    /** Can be called on any thread. */
    public interface Retry {

        /** Whether the run is retried if its method ends now, with this exception or with a result. */
        boolean follows(@Nullable Throwable failure);
    }

    private CurrentRun() {}

    public static Retry retry() {
        return Objects.requireNonNullElse(RETRY.get(), failure -> false);
    }

    public static @Nullable Numbered attempt() {
        return ATTEMPT.get();
    }

    public static @Nullable Object during(Retry retry, Numbered attempt, Transactions.Code code) throws Throwable {
        ATTEMPT.set(attempt);
        RETRY.set(retry);
        try {
            return code.run();
        } finally {
            RETRY.remove();
            ATTEMPT.remove();
        }
    }
}
