package io.github.distributedsupervisor.spi;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the children of one type. Must be thread-safe, because several children can start at the same time. */
@FunctionalInterface
public interface ChildFactory {

    /**
     * Creates a child. Must return a new object each time. Runs on the thread that then runs {@link Child#onStart}.
     *
     * @param arguments the arguments of the {@link ChildSpec}
     * @return a new child
     * @throws Exception when the child cannot be created; this counts as a failed start
     */
    Child create(List<@Nullable Object> arguments) throws Exception;

    /**
     * Releases a child. Called once for each created child, after {@link Child#onStop} or a failed start. An exception
     * is logged.
     *
     * @param child a child that this factory created
     */
    default void destroy(Child child) {}

    /**
     * The class that says how a child behaves, by its {@link SupervisedChild} annotation. Override this if children
     * can be proxies.
     *
     * @param child a child that this factory created
     * @return by default the class of the object
     */
    default Class<?> classOf(Child child) {
        return child.getClass();
    }

    /**
     * The class of all children of this type, by which a sender checks a durable message.
     *
     * @return by default empty, for unknown
     */
    default Optional<Class<?>> childClass() {
        return Optional.empty();
    }

    /**
     * Whether these children must not wait for others. Each gets a thread even when all {@code child-threads} are
     * taken, and they are the first to leave a node. Meant for types with few children, such as jobs. Called once.
     *
     * @return false by default
     */
    default boolean isUrgent() {
        return false;
    }

    /**
     * Whether an unchecked exception came from an interceptor that has refused a message, and not from the child's own
     * code. The caller then gets the exception itself, and the child keeps running. Called on the thread of the child.
     *
     * @param child a child that this factory created
     * @param failure what the child, or the stage that it returned, has failed with
     * @return false by default
     */
    default boolean isRefusal(Child child, Throwable failure) {
        return false;
    }

    /**
     * Whether these children act only in {@link Child#onSchedule}. With the records in the database, each run then begins
     * only after the database has noted it, and between two runs another node takes over without waiting for the lease of a
     * lost one. Runs still never overlap, but <b>two instances can exist for some seconds</b>, and none runs while the
     * database is down. Called once.
     *
     * @return false by default
     */
    default boolean actsOnlyInRuns() {
        return false;
    }

    /**
     * The time for children whose spec has no {@link ChildSpec#passivateAfter()}. Called once.
     *
     * @return by default empty, for never
     */
    default Optional<Duration> passivateAfter() {
        return Optional.empty();
    }

    /**
     * The time for children whose spec has no {@link ChildSpec#expireAfter()}. Called once.
     *
     * @return by default empty, for never
     */
    default Optional<Duration> expireAfter() {
        return Optional.empty();
    }
}
