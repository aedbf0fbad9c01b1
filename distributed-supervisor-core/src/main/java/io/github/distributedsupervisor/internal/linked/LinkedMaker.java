package io.github.distributedsupervisor.internal.linked;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the object of a linked child, and refuses whatever would need a record. */
record LinkedMaker(InstanceMaker usual) implements InstanceMaker {

    /** Runs user code, because it encodes the arguments. */
    static LinkedMaker of(ChildSpec spec, String name, ChildTypes types) {
        String type = spec.type();
        if (!types.knows(type)) {
            throw new UnknownChildTypeException(
                    type,
                    "a linked child runs on the node of its parent, which knows no child type '" + type + "', but only "
                            + types.known());
        }
        if (types.kindOf(type) != TypeKind.ORDINARY) {
            throw new IllegalArgumentException("'" + type + "' is a job or a listener, so it cannot be a linked child");
        }
        if (spec.pin().isPresent()
                || !spec.schedules().isEmpty()
                || spec.passivateAfter().isPresent()
                || spec.expireAfter().isPresent()) {
            throw new IllegalArgumentException(
                    "a linked child of the type '" + type + "' runs where and while its parent"
                            + " does. Give the node, the schedules and the idle times of its spec to the parent");
        }
        types.classOf(type).ifPresent(LinkedMaker::requireUnsaved);
        return new LinkedMaker(types.makerOf(types.stored(spec, name)));
    }

    private static ChildClass requireUnsaved(Class<?> type) {
        ChildClass traits = ChildClass.of(type);
        if (traits.durable() || traits.transactional() || Stateful.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(type.getName() + " is an entity, Stateful or @Durable, but nothing of a"
                    + " linked child is saved. Let its parent keep the state, or start it with startChild");
        }
        return traits;
    }

    @Override
    public Child make() throws Exception {
        return usual.make();
    }

    @Override
    public String type() {
        return usual.type();
    }

    @Override
    public Set<String> answers() {
        return usual.answers();
    }

    /** A factory need not tell its class beforehand. */
    @Override
    public ChildClass traitsOf(Class<?> type) {
        return requireUnsaved(type);
    }

    @Override
    public @Nullable ChildFactory factory() {
        return usual.factory();
    }

    @Override
    public void dispose(Child child) {
        usual.dispose(child);
    }
}
