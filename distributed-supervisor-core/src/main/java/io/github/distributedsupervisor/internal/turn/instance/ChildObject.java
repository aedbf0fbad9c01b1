package io.github.distributedsupervisor.internal.turn.instance;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The user's {@link Child} object, and what its class says about it. Used on the child's thread only, except where noted. */
public final class ChildObject {

    private static final Logger LOG = LogText.logger(ChildObject.class);

    public final String name;
    public final InstanceMaker maker;
    private final Ending ending;
    private @Nullable Child child;
    private Class<?> type = Child.class;

    /** Null until the start. */
    private @Nullable CallerContexts contexts;

    private volatile ChildClass traits = ChildClass.PLAIN;

    public ChildObject(String name, InstanceMaker maker, Ending ending) {
        this.name = name;
        this.maker = maker;
        this.ending = ending;
    }

    /** Gives this thread the contexts of the child until the result is run. */
    public Runnable beginWith(CallerContexts derived) {
        Runnable leave = derived.enterStep();
        contexts = derived;
        return leave;
    }

    /** Gives this thread the derived contexts until the result is run. A failure is a crash, so no turn runs without them. */
    public Runnable enterContexts() {
        try {
            return contexts == null ? () -> {} : contexts.enterStep();
        } catch (RuntimeException e) {
            ending.crash(e);
            return () -> {};
        }
    }

    public CallerContexts contexts() {
        return Objects.requireNonNull(contexts);
    }

    /** Creates the object, in the place of an earlier one. */
    public void make() throws Exception {
        dispose();
        Child made = Objects.requireNonNull(maker.make(), "the factory returned null");
        child = made;
        type = classOf(made);
        ChildClass found = maker.traitsOf(type);
        if (found.durable() && !found.transactional() && !(made instanceof Stateful)) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name) + "' is @Durable, but has no state; implement Stateful");
        }
        traits = found;
    }

    public void callOnStop(StopReason reason) {
        if (child == null) {
            return;
        }
        CurrentChild current = CurrentChild.enter(name, List.of());
        Runnable leaveContext = () -> {};
        try {
            leaveContext = contexts().enterDerived(); // the turn before may have cleared them
            child.onStop(reason);
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            LOG.warn("onStop of child '{}' failed", name, e);
        } finally {
            leaveContext.run();
            current.leave();
        }
    }

    public void dispose() {
        Child disposed = child;
        child = null;
        if (disposed != null) {
            try {
                maker.dispose(disposed);
            } catch (Throwable e) {
                ending.reportIfFatal(e);
                LOG.warn("disposing of child '{}' failed", name, e);
            }
        }
    }

    public Child get() {
        return Objects.requireNonNull(child);
    }

    public boolean isDisposed() {
        return child == null;
    }

    /** The result of {@link #classOf} for the object that was made last. */
    public Class<?> type() {
        return type;
    }

    /** The class that has the annotations of a child, which may be behind a proxy. */
    public Class<?> classOf(Child target) {
        ChildFactory factory = maker.factory();
        return factory == null ? target.getClass() : factory.classOf(target);
    }

    /** Whether an interceptor has thrown this instead of the child's own code. */
    public boolean isRefusal(Child target, Throwable failure) {
        ChildFactory factory = maker.factory();
        return failure instanceof RuntimeException && factory != null && factory.isRefusal(target, failure);
    }

    /** Can be called on any thread. */
    public boolean isDurable() {
        return traits.durable();
    }

    /** Can be called on any thread. */
    public boolean isTransactional() {
        return traits.transactional();
    }

    public TurnRules.ChildKind kind() {
        if (traits.entity()) {
            return isTransactional() ? TurnRules.ChildKind.TRANSACTIONAL_ENTITY : TurnRules.ChildKind.DURABLE_ENTITY;
        }
        return isTransactional()
                ? TurnRules.ChildKind.TRANSACTIONAL
                : isDurable() ? TurnRules.ChildKind.DURABLE : TurnRules.ChildKind.PLAIN;
    }

    /** Can be called on any thread. */
    public ChildClass traits() {
        return traits;
    }
}
