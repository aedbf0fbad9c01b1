/**
 * Runs durable listeners. One child owns each of them, and takes its events from the table of durable messages.
 *
 * <p>An event is a message to the one child that owns its listener, so it needs no claim. That child has no state, and
 * its events are no turns.
 *
 * <ul>
 *   <li><b>The deletion is the fence.</b> A transactional method commits only if its statement deletes the event. So an
 *       instance that was replaced cannot add a second effect.
 *   <li><b>Other methods share their deletions</b>, every 50 ms and before the child stops. {@code EventQueue} leaves
 *       an event out of its reads until the change of its row has committed.
 *   <li><b>A failed event waits like a delayed message</b>, so no read has to skip it.
 *   <li><b>A move waits for a moment without attempts.</b> A stop cannot be undone, and a hanging method would keep the
 *       listener stopped on both nodes.
 *   <li><b>An interrupted method is not finished.</b> It may have caught the interruption and skipped work, so
 *       {@code RunningMethods} remembers each one.
 *   <li><b>The bound for all listeners follows the pool.</b> The library cannot see which methods use the database, and
 *       {@code PoolGate} must not let a slow provider stop the others.
 *   <li><b>After a failover, the events of the first batch are suspects</b>, and their attempts are noted in advance.
 *       The listener begins 3 s late, so that an event which kills the node at once does not put the whole child into
 *       quarantine.
 * </ul>
 *
 * <p>{@code messages.pml} checks the first two rules with {@code LISTENER}.
 */
@NullMarked
package io.github.distributedsupervisor.internal.events;

import org.jspecify.annotations.NullMarked;
