package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** A method of a bean that gets events through the table of durable messages. Any thread. */
public interface DurableListener {

    /** Follows the name of a listener in the name of its child. */
    String ID = "events";

    /** The current one first, and then those under which events may still wait. */
    List<String> names();

    /** The class of the bean, without its proxy. */
    Class<?> beanClass();

    /** Has the event as its one parameter, or a list of events. */
    Method method();

    /** The most events in such a list; 0 if the method takes one event. */
    int batchSize();

    Class<?> eventClass();

    /** How many events of one key may run at once; 0 if the events have no key. */
    int concurrencyPerKey();

    Object bean();

    /** Calls the method with its advice. */
    @Nullable
    Object invoke(Object bean, Object event) throws Throwable;

    /** The factory of the child that owns a listener. */
    interface Factory extends ChildFactory {
        DurableListener listener();

        /** Counts the events that have succeeded on this node. */
        LongAdder handled();
    }

    /** Finds the listeners that take an event, here or on other nodes. Runs user code. */
    interface Selection {

        List<Selected> of(Object event);
    }

    /** An event that a listener has selected. Its key is null if the listener has none. */
    record Selected(
            String listener, Method method, @Nullable KeyText key) {}

    /** Saves an event for a listener, by the rules for sending a message. */
    interface Publisher {

        /** Saves an event. Its key is null if the listener has none. */
        void publish(String listener, Method method, Object event, @Nullable KeyText key);

        /** Enables {@code supervisor.events()}. */
        void selectWith(Selection selection);

        /** Allows the package of a listener's events, although only other nodes have that listener. */
        void allow(String packageName);

        /** Checks the declared types in a listener's events. Warns, or throws an {@code InvalidMessageException}. */
        void checkEvents(String listener, Method method);
    }

    /**
     * Takes the place of a child where {@link Transactions} asks for one.
     *
     * @param idleLimit for how long a transaction without a timeout may be idle
     */
    record Target(Object bean, Duration idleLimit) implements Child {}
}
