package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Travel;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Carries the values of the {@link ContextPropagator}s in the headers of a message. They are encoded also for a child
 * on the same node, so that it gets the same as one on another. The {@link HandledNames} travel with them.
 */
public final class CallerContexts {

    private static final Logger LOG = LogText.logger(CallerContexts.class);
    public static final String HEADER = "context:";

    /**
     * Begins the header that says that the sender has no user or no tenant. A sender that does not propagate them says
     * nothing, so the retry of its request key may come from anybody.
     */
    static final String WITHOUT = HEADER + ".no-";

    /** Limits a value that travels although the application has not asked for it. */
    private static final SizeLimits SMALL = new SizeLimits(8 * 1024, 0);

    private final List<CarriedContext> propagators;
    private final List<DerivedContext> derivations;
    private final Tenants tenants;
    private final MessageCodec codec;
    private final SizeLimits limits;

    /** The values that one child has in place of those of its callers, by the name of their context. */
    private final Map<String, Object> derived;

    public CallerContexts(List<ContextPropagator> all, MessageCodec codec, SizeLimits limits) {
        List<CarriedContext> carried = all.stream()
                .map(each -> CarriedContext.of(each instanceof DerivedContext context ? context.carrier() : each))
                .sorted(Comparator.comparing(each -> each.travel() == Travel.AS_CHECK))
                .toList();
        this.derivations = all.stream()
                .filter(DerivedContext.class::isInstance)
                .map(DerivedContext.class::cast)
                .toList();
        this.tenants = new Tenants(carried, codec);
        this.propagators = carried;
        this.codec = codec;
        this.limits = limits;
        this.derived = Map.of();
    }

    private CallerContexts(CallerContexts base, Map<String, Object> derived) {
        this.propagators = base.propagators;
        this.derivations = base.derivations;
        this.tenants = base.tenants;
        this.codec = base.codec;
        this.limits = base.limits;
        this.derived = Map.copyOf(derived);
    }

    /** The contexts of one child. Runs user code. */
    public CallerContexts forChild(String type, String name) {
        Map<String, Object> values = new HashMap<>();
        for (DerivedContext context : derivations) {
            Object value = context.valueOf(type, name);
            if (value != null) {
                values.put(context.name(), value);
            }
        }
        return values.isEmpty() ? this : new CallerContexts(this, values);
    }

    public Tenants tenants() {
        return tenants;
    }

    /** Whether the application has tenants, and this child has none of its own. */
    public boolean takesTenantOfCaller() {
        ContextPropagator tenant = tenants.context();
        return tenant != null && !derived.containsKey(tenant.name());
    }

    /** Whether some children get their tenants from their ids. */
    public boolean derivesTenants() {
        ContextPropagator tenant = tenants.context();
        return tenant != null
                && derivations.stream().anyMatch(each -> each.name().equals(tenant.name()));
    }

    /** The tenant that follows from the id of a child; null for none. Runs user code. */
    public @Nullable String derivedTenant(String type, String name) {
        ContextPropagator tenant = tenants.context();
        for (DerivedContext context : derivations) {
            Object value = tenant != null && context.name().equals(tenant.name()) ? context.valueOf(type, name) : null;
            if (value != null) {
                return tenants.of(value);
            }
        }
        return null;
    }

    /** Refuses a thread with a value that may be a tenant, if the application has not said whether it is. */
    public void requireKnownTenant() {
        requireKnownTenant("nothing is named or cancelled");
    }

    /** The same, with the words that begin the message of the exception. */
    public void requireKnownTenant(String refused) {
        for (CarriedContext context : propagators) {
            if (context.role() == CarriedContext.Role.UNDECIDED && context.capture() != null) {
                throw new IllegalStateException(refused + ", because the context '" + context.name()
                        + "' may be a tenant, whose names others must not reach. Set distributed-supervisor.tenant-key to"
                        + " its key, or to 'none'");
            }
        }
    }

    /** The contexts of a child whose code all runs for this tenant. Runs user code. */
    public CallerContexts ownedBy(String tenant) {
        Map<String, Object> values = new HashMap<>(derived);
        values.put(Objects.requireNonNull(tenants.context()).name(), tenants.valueOf(tenant));
        return new CallerContexts(this, values);
    }

    /** The tenant of the current thread, as in a header; null when it has none. */
    public @Nullable String currentTenant(String child) {
        ContextPropagator tenant = tenants.context();
        byte[] bytes = tenant == null ? null : capture(tenant, child);
        return bytes == null ? null : Base64.getEncoder().encodeToString(bytes);
    }

    /** Like {@link #restore}, for the values that the child has of its own. */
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
                if (!derived.containsKey(propagator.name())) {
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
        String handled = HandledNames.capture();
        Map<String, String> names = handled == null ? Map.of() : Map.of(HandledNames.HEADER, handled);
        if (propagators.isEmpty()) {
            return names;
        }
        Map<String, String> headers = new HashMap<>(names);
        for (CarriedContext propagator : propagators) {
            byte[] bytes = propagator.travel() == Travel.IF_POSSIBLE
                    ? captureIfPossible(propagator, child)
                    : capture(propagator, child);
            if (bytes != null) {
                headers.put(HEADER + propagator.name(), Base64.getEncoder().encodeToString(bytes));
            } else if (propagator.identifiesCaller()) {
                headers.put(WITHOUT + propagator.name(), "");
            }
        }
        TenantHeader tenant = tenants.header();
        if (tenant != null) {
            tenant.mark(headers);
            if (tenant.in(headers) == null) {
                headers.put(Tenants.MISSING, tenants.of("")); // a node of 0.7.0 decodes it
            }
        }
        return headers;
    }

    private byte @Nullable [] capture(ContextPropagator propagator, String child) {
        Object value = propagator.capture();
        return value == null ? null : encode(value, propagator.name(), child);
    }

    private byte @Nullable [] captureIfPossible(ContextPropagator propagator, String child) {
        try {
            byte[] bytes = capture(propagator, child);
            return bytes == null ? null : SMALL.checkMessage("the context", child, bytes);
        } catch (RuntimeException e) {
            LOG.debug("the context '{}' stays with the sender of a message to child '{}'", propagator.name(), child, e);
            return null;
        }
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
        if (propagators.isEmpty()) {
            return HandledNames.restore(headers);
        }
        List<Runnable> resets =
                List.of(set(false, propagator -> valueIn(headers, propagator)), HandledNames.restore(headers));
        return () -> reset(resets);
    }

    /**
     * Completes a future in this context, if that happens on a thread for callbacks. Such a thread may have inherited the values of
     * another caller. Any other thread keeps its own, because it may be the caller's.
     */
    public void completeFor(Map<String, String> headers, Runnable completion) {
        if (ThreadPools.isCallback()) {
            completeIn(headers, completion);
        } else {
            completion.run();
        }
    }

    /** Completes a future in this context, on any thread. */
    public void completeIn(Map<String, String> headers, Runnable completion) {
        Runnable leave = () -> {};
        try {
            leave = restore(headers);
        } catch (InvalidMessageException e) {
            LOG.debug("a future completes without the context of its caller", e);
        }
        try {
            completion.run();
        } finally {
            leave.run();
        }
    }

    private Runnable set(boolean ofChild, Function<CarriedContext, @Nullable Object> values) {
        List<Runnable> resets = new ArrayList<>();
        for (CarriedContext propagator : propagators) {
            try {
                if (derived.containsKey(propagator.name()) == ofChild) {
                    resets.add(propagator.restore(values.apply(propagator)));
                }
            } catch (Throwable e) {
                if (!ofChild && propagator.travel() != Travel.ALWAYS && e instanceof RuntimeException) {
                    LOG.debug("a message runs without the context '{}' of its sender", propagator.name(), e);
                    continue;
                }
                reset(resets);
                throw new InvalidMessageException(
                        "the context '" + propagator.name() + "' of the " + (ofChild ? "child" : "sender")
                                + " cannot be restored: " + e,
                        e);
            }
        }
        return () -> reset(resets);
    }

    /** Who has sent a message, by the name of each context that its sender knows. Runs user code. */
    public Map<String, @Nullable Object> identitiesIn(Map<String, String> headers) {
        Map<String, @Nullable Object> identities = new HashMap<>();
        for (CarriedContext propagator : propagators) {
            if (propagator.identifiesCaller()
                    && (textIn(headers, propagator) != null || headers.containsKey(WITHOUT + propagator.name()))) {
                Object value = valueIn(headers, propagator);
                identities.put(propagator.name(), value == null ? null : propagator.identityOf(value));
            }
        }
        TenantHeader tenant = tenants.header();
        if (tenant != null) {
            tenant.addUsualName(identities);
        }
        return identities;
    }

    /** The sender of a message with a request key. Runs user code. */
    public KeyedCaller callerIn(Map<String, String> headers) {
        return new KeyedCaller(identitiesIn(headers), namesOfTenant(), codec);
    }

    /** The names under which {@link #identitiesIn} has the tenant. */
    private Set<String> namesOfTenant() {
        ContextPropagator context = tenants.context();
        TenantHeader header = tenants.header();
        Map<String, @Nullable Object> names = new HashMap<>();
        if (context != null && header != null) {
            names.put(context.name(), null);
            header.addUsualName(names);
        }
        return names.keySet();
    }

    private @Nullable String textIn(Map<String, String> headers, CarriedContext propagator) {
        ContextPropagator tenant = tenants.context();
        return tenant != null && tenant.name().equals(propagator.name())
                ? tenants.in(headers)
                : headers.get(HEADER + propagator.name());
    }

    private @Nullable Object valueIn(Map<String, String> headers, CarriedContext propagator) {
        String text = propagator.travel() == Travel.NEVER ? null : textIn(headers, propagator);
        return text == null || (propagator.travel() == Travel.AS_CHECK && replacesValueIn(headers))
                ? null
                : codec.decode(Base64.getDecoder().decode(text));
    }

    /** Whether a value that the child has of its own differs from that of the sender. */
    private boolean replacesValueIn(Map<String, String> headers) {
        return propagators.stream()
                .filter(each -> each.travel() != Travel.AS_CHECK && derived.containsKey(each.name()))
                .anyMatch(each -> !Objects.equals(derived.get(each.name()), valueIn(headers, each)));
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
