package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.operations.FailedMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Controls the children of a test with {@link AutoConfigureTestSupervisor}. Durable messages and events wait until the test
 * delivers them.
 *
 * <p>A test with a real node can inject it too, but only for {@link #deliver}, which then waits, {@link #failedMessages} and {@link #reset}.
 *
 * <p>Its methods concern all tenants, whichever the test's thread has.
 *
 * <h2>Real nodes</h2>
 *
 * <p>Each context has its own cluster, children and messages, also on a shared database.
 * To share them, set {@code distributed-supervisor.cluster.name} in the test's {@code properties}. When Spring pauses
 * such a context, the next test waits up to 5 s until the children have moved to its own context. An application with
 * its own Hazelcast configuration keeps its cluster name.
 *
 * <p>{@code @MockitoBean DistributedSupervisor} runs no children. Publishing an event for a durable listener then
 * fails.
 *
 * <p>After {@code reset()}, declared children start anew, and jobs go on. The method creates missing tables if
 * {@code store.initialize-schema} allows it. Avoid truncating the library's tables, because the node then logs an error
 * about a database that went back in time.
 */
public interface TestSupervisor {

    /**
     * The durable messages that were committed in this test, whether delivered or not. If the context lacks the class
     * of a receiver and the sender has named no type, the type is the simple name of the interface.
     *
     * @return the messages, oldest first
     */
    List<SentMessage> sentMessages();

    /**
     * Those of the {@link #sentMessages()} that were sent for one tenant, also to an entity that all tenants share.
     *
     * @param tenant its id as a text
     * @return the messages, oldest first
     * @since 0.8.0
     */
    List<SentMessage> sentMessages(String tenant);

    /**
     * The events that were published in this test and not rolled back, even if the context has no listener for them.
     *
     * @param type a class or interface of events that do not extend {@code ApplicationEvent}
     * @param <E> that class
     * @return the events, oldest first
     */
    <E> List<E> publishedEvents(Class<E> type);

    /**
     * Delivers the messages and events that are due, and those that they cause. Messages to types that the context lacks stay.
     *
     * @throws AssertionError when one has failed or was not taken. Use {@link #advance} to test that
     */
    void deliver();

    /**
     * Lets time pass for the children. Messages, events, retries, reminders, sleep and expiry each happen at their own time.
     * Jobs do not run. A bean that is a system {@link Clock} shows the time of
     * {@link #clock} in its own zone, so it stands still between two calls of this method.
     *
     * @param duration how much time passes
     */
    void advance(Duration duration);

    /**
     * Sets the time of the children and of {@link #clock} for this test. Call it before the test uses a child or sends
     * a message, for example in a {@code @BeforeEach} method. Afterwards, it can only {@link #advance} to a later time.
     *
     * @param time the new time, which is truncated to milliseconds
     * @throws IllegalStateException when the time would go back for a child or a message
     * @since 0.7.0
     */
    void setTime(Instant time);

    /**
     * Returns the exact time of the children, which follows {@link #advance} instead of the real time. With a real
     * node, this is the system clock.
     *
     * @return a clock in UTC, which stays valid for all tests of the context. {@link Clock#withZone} gives it the
     *     zone of your application
     * @since 0.6.0
     */
    default Clock clock() {
        return Clock.systemUTC();
    }

    /**
     * The messages and events whose last attempt has failed, of all tenants. A receiver has its tenant in its name, unless that is the
     * tenant of the current thread.
     *
     * @return those that wait for a retry, and those that were set aside
     */
    List<FailedMessage> failedMessages();

    /**
     * Runs a method with {@code @Scheduled} and {@code @OncePerCluster} once.
     *
     * @param name the name of the job, such as {@code invoiceJobs.send}
     * @throws AssertionError when the run has failed
     */
    void runJob(String name);

    /** Stops all children, and forgets their states, all messages and all events. Without a cluster, this also happens after each test. */
    void reset();
}
