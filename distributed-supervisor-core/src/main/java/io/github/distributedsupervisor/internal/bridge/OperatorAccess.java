package io.github.distributedsupervisor.internal.bridge;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Marks the work of an operator, or of the library itself, which reaches the children of all tenants and ignores its thread's. */
public final class OperatorAccess {

    private static final ThreadLocal<@Nullable Boolean> GRANTED = new ThreadLocal<>();

    private OperatorAccess() {}

    /** The mark covers operations and lists. A call still needs a tenant. */
    public static <T extends @Nullable Object> T get(Supplier<T> request) {
        Boolean before = GRANTED.get();
        GRANTED.set(true);
        try {
            return request.get();
        } finally {
            GRANTED.set(before);
        }
    }

    public static void run(Runnable request) {
        var unused = get(() -> {
            request.run();
            return true;
        });
    }

    public static boolean isGranted() {
        return GRANTED.get() != null;
    }
}
