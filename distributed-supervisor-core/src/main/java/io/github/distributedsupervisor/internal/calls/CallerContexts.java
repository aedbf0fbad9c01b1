package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.transactions.EmptyContext;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Carries the values of the {@link ContextPropagator}s in the headers of a message. They are encoded also for a child
 * on the same node, so that it gets the same as one on another.
 */
public final class CallerContexts {

    private static final Logger LOG = LogText.logger(CallerContexts.class);
    static final String HEADER = "context:";

    private final List<ContextPropagator> propagators;
    private final MessageCodec codec;
    private final SizeLimits limits;

    /** The values that one child has in place of those of its callers, by the name of their context. */
    private final Map<String, Object> derived;

    public CallerContexts(List<ContextPropagator> propagators, MessageCodec codec, SizeLimits limits) {
        this(propagators, codec, limits, Map.of());
    }

    private CallerContexts(
            List<ContextPropagator> propagators, MessageCodec codec, SizeLimits limits, Map<String, Object> derived) {
        this.derived = derived;
        this.propagators = List.copyOf(propagators);
        this.codec = codec;
        this.limits = limits;
    }

    /** The contexts of one child. Runs user code. */
    public CallerContexts forChild(String type, String name) {
        Map<String, Object> values = new HashMap<>();
        for (ContextPropagator propagator : propagators) {
            Object value = propagator instanceof DerivedContext context ? context.valueOf(type, name) : null;
            if (value != null) {
                values.put(propagator.name(), value);
            }
        }
        return values.isEmpty() ? this : new CallerContexts(propagators, codec, limits, Map.copyOf(values));
    }

    /** Like {@link #restore}, for the values that are derived from the name of the child. */
    public Runnable enterDerived() {
        return derived.isEmpty() ? () -> {} : set(true, propagator -> derived.get(propagator.name()));
    }

    /**
     * Like {@link #enterDerived}, for one step of a child. The result also removes the values that the step has set by
     * itself, such as the system user of a reminder, because the thread runs other children next.
     */
    public Runnable enterStep() {
        if (propagators.isEmpty()) {
            return () -> {};
        }
        List<Runnable> resets = new ArrayList<>();
        resets.add(enterDerived());
        for (ContextPropagator propagator : propagators) {
            try {
                if (propagator instanceof EmptyContext empty) {
                    resets.add(empty.cleanUp());
                } else if (!derived.containsKey(propagator.name()) && propagator.capture() == null) {
                    resets.add(propagator.restore(null));
                }
            } catch (RuntimeException | LinkageError e) {
                LOG.trace("the context '{}' cannot be empty", propagator.name(), e);
            }
        }
        return () -> reset(resets);
    }

    /** The headers for the context of the current thread. */
    public Map<String, String> capture(String child) {
        if (propagators.isEmpty()) {
            return Map.of();
        }
        Map<String, String> headers = new HashMap<>();
        for (ContextPropagator propagator : propagators) {
            Object value = propagator.capture();
            if (value != null) {
                byte[] bytes = encode(value, propagator.name(), child);
                headers.put(HEADER + propagator.name(), Base64.getEncoder().encodeToString(bytes));
            }
        }
        return headers;
    }

    /** The headers of a message without the context, which is not the observer's business. */
    public static Map<String, String> without(Map<String, String> headers) {
        if (headers.keySet().stream().noneMatch(name -> name.startsWith(HEADER))) {
            return headers;
        }
        Map<String, String> others = new HashMap<>(headers);
        others.keySet().removeIf(name -> name.startsWith(HEADER));
        return others;
    }

    private byte[] encode(Object value, String name, String child) {
        String what = "the context '" + name + "' of a message";
        byte[] bytes;
        try {
            bytes = codec.encode(value);
        } catch (InvalidMessageException e) {
            throw new InvalidMessageException(what + " to child '" + child + "' cannot be sent: " + e.getMessage(), e);
        }
        return limits.checkMessage(what, child, bytes);
    }

    /**
     * Gives the current thread the context of a sender. The derived values stay.
     *
     * @return takes it away again
     * @throws InvalidMessageException when a value cannot be restored; the thread then has none of them
     */
    public Runnable restore(Map<String, String> headers) {
        return propagators.isEmpty() ? () -> {} : set(false, propagator -> valueIn(headers, propagator));
    }

    private Runnable set(boolean ofChild, Function<ContextPropagator, @Nullable Object> values) {
        List<Runnable> resets = new ArrayList<>();
        for (ContextPropagator propagator : propagators) {
            try {
                if (derived.containsKey(propagator.name()) == ofChild) {
                    resets.add(propagator.restore(values.apply(propagator)));
                }
            } catch (Throwable e) {
                reset(resets);
                throw new InvalidMessageException(
                        "the context '" + propagator.name() + "' of the " + (ofChild ? "child" : "sender")
                                + " cannot be restored: " + e,
                        e);
            }
        }
        return () -> reset(resets);
    }

    /** Who has sent a message, by the name of each context. Runs user code. */
    public Map<String, @Nullable Object> identitiesIn(Map<String, String> headers) {
        Map<String, @Nullable Object> identities = new HashMap<>();
        for (ContextPropagator propagator : propagators) {
            if (!(propagator instanceof EmptyContext)) {
                Object value = valueIn(headers, propagator);
                identities.put(propagator.name(), value == null ? null : propagator.identityOf(value));
            }
        }
        return identities;
    }

    private @Nullable Object valueIn(Map<String, String> headers, ContextPropagator propagator) {
        String text = headers.get(HEADER + propagator.name());
        return text == null ? null : codec.decode(Base64.getDecoder().decode(text));
    }

    private static void reset(List<Runnable> resets) {
        for (int i = resets.size() - 1; i >= 0; i--) {
            try {
                resets.get(i).run();
            } catch (RuntimeException e) {
                LOG.warn("the context of a sender could not be removed from the thread of a child", e);
            }
        }
    }
}
