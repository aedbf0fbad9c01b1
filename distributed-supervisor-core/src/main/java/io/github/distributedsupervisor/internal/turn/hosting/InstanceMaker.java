package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates and disposes of the {@link Child} object of a process. */
public interface InstanceMaker {

    /** Runs on the child's thread. */
    Child make() throws Exception;

    /** The type of the child, as in its spec. */
    default String type() {
        return "";
    }

    /** Class names of the unchecked exceptions that are answers, in addition to those that the child's class lists. */
    default Set<String> answers() {
        return Set.of();
    }

    /** What the annotations on the class of the object say. */
    default ChildClass traitsOf(Class<?> type) {
        return ChildClass.of(type);
    }

    /** The factory that creates the child; null without one. */
    default @Nullable ChildFactory factory() {
        return null;
    }

    /** Called when the running child gets a higher incarnation after a network split. Called on any thread. */
    default void continuedAs(long newIncarnation) {}

    /** Called once for each created child, after its {@code onStop}. */
    void dispose(Child child);

    /** Whether this thread is that of a test, which may use the object between its turns. */
    default boolean showsObjectToThisThread() {
        return false;
    }

    /** Whether a test wants the answer to the call that begins now to be lost. */
    default boolean losesAnswer() {
        return false;
    }

    /** Lets a test fail the commit of a turn, or lose its outcome. */
    default Transaction watch(Transaction begun) {
        return begun;
    }
}
