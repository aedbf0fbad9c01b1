package io.github.distributedsupervisor;

import java.time.Duration;

/**
 * Publishes events for durable listeners with a delay or a name. Ordinary listeners of Spring do not get them. In all else, such an
 * event is like one from {@code publishEvent}: it commits with the caller's transaction, or with the turn of an entity.
 *
 * <pre>{@code
 * supervisor.events().named("nudge/" + id).after(Duration.ofDays(3)).publish(new Nudge(id)); // replaces a waiting one
 * supervisor.events().cancel("nudge/" + id);
 * }</pre>
 *
 * <h2>Names</h2>
 *
 * <p>All events of a tenant share their names, so put an id into each. {@linkplain DurableMessages#named Messages} have their
 * own names. Only a hash of a name is saved.
 *
 * <p>In an application with tenants, code needs one to use a name, and replaces or cancels only its own tenant's events. The names of a
 * {@linkplain SupervisedEntity#sharedByTenants shared} entity belong to everybody, so any tenant can replace or cancel their events.
 *
 * <table>
 *   <caption>When the transaction of a replacement or a cancellation commits</caption>
 *   <tr><th>The earlier event <th>Result, for each of its listeners
 *   <tr><td>waits for its time, a place or a retry, or is a dead letter <td>it never runs again
 *   <tr><td>is in an attempt <td>that attempt goes on and can commit, unless its isolation level notices the change, but is not retried. The replacement runs as well
 *   <tr><td>comes from a transaction that overlaps <td>either may win. Both run if one has become due before the other commits
 * </table>
 *
 * <p>The table does not hold for the code that handles an event. If that publishes or cancels the name of its event, it means the
 * next one: all listeners still get the events that were due when its attempt began, with their retries. So a listener can repeat
 * itself. Such code is the listener's thread, the children that it calls, and the receivers of the messages and events that these
 * send without a delay. Another thread, a reminder or a request over HTTP is other code, which also withdraws the earlier events.
 * Along such a chain, the nearest 1,000 names are known. If other code has replaced or cancelled the event during the attempt,
 * the listener's own thread publishes nothing under that name, so a cancellation also ends a listener that repeats itself.
 * If that thread has published already, its transaction rolls back. Only a cancellation that overlaps with the commit can lose.
 *
 * <p>Publishers do not lock each other. The earlier row leaves the table and the meters at the next sweep, or at its turn if it
 * is due already.
 *
 * @since 0.7.0
 */
public interface DurableEvents {

    /**
     * Lets events wait. They arrive up to a sweep late, and in no order with other events.
     *
     * @param delay the time from {@link #publish} on, at most 100 years. A negative one counts as zero
     * @return a publisher with this delay
     */
    DurableEvents after(Duration delay);

    /**
     * Lets each event replace the waiting one with this name, for all listeners. With a delay, this is a debounce.
     *
     * @param name 1 to 1,000 characters, without half of a surrogate pair. Names are compared exactly
     * @return a publisher with this name
     */
    DurableEvents named(String name);

    /**
     * Saves an event for each durable listener whose parameter and condition it fits.
     *
     * @param event a record with ids and values
     */
    void publish(Object event);

    /**
     * Removes the waiting event with this name, if there is one.
     *
     * @param name what was given to {@link #named}
     */
    void cancel(String name);
}
