package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Warns when a method changes an argument, such as a list for errors, because its caller has another object. A comparison
 * encodes the arguments twice, so only the first calls of each method and a sample of the later ones are compared.
 */
final class ChangedArguments {

    private static final int FIRST_CALLS = 100;
    private static final int ONE_IN = 1_009;

    /** The numbers of calls, by the class of the child and the signature. */
    private static final ClassValue<Map<String, AtomicLong>> CALLS = new ClassValue<>() {
        @Override
        protected Map<String, AtomicLong> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private ChangedArguments() {}

    /** Returns what must run after the method. A call consists of the signature and the arguments. */
    static Runnable watch(InstanceParts parts, Object call) {
        if (!(call instanceof Object[] values && values.length > 1 && values[0] instanceof String signature)) {
            return () -> {};
        }
        long earlier = CALLS.get(parts.child().get().getClass())
                .computeIfAbsent(signature, any -> new AtomicLong())
                .getAndIncrement();
        byte[] before = earlier < FIRST_CALLS || earlier % ONE_IN == 0 ? encoded(parts, call) : null;
        if (before == null) {
            return () -> {};
        }
        return () -> {
            byte[] after = encoded(parts, call);
            if (after != null && !Arrays.equals(before, after)) {
                warn(parts, signature);
            }
        };
    }

    private static byte @Nullable [] encoded(InstanceParts parts, Object call) {
        try {
            return parts.services().codec().encode(call);
        } catch (RuntimeException | StackOverflowError e) {
            return null; // the check must not change the outcome of the call
        }
    }

    private static void warn(InstanceParts parts, String signature) {
        parts.owner()
                .warnOnce(
                        List.of(parts.child().maker.type(), signature, "argument"),
                        "child '" + parts.name() + "' has changed an argument of " + signature
                                + ". Arguments are copies, so the caller does not see the change. Return what the caller needs");
    }
}
