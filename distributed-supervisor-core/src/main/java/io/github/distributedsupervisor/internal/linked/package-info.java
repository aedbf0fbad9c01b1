/**
 * Linked children.
 *
 * <p>A linked child has no record. It is a process that one instance of its parent owns, as it owns its timers. So nothing in the
 * cluster could start it again, place it on another node, or forget to end it. It shares the lease of its parent, and each way in
 * which an instance ends passes {@code ProcessEnd}, which stops the linked children first. The next instance starts its own.
 *
 * <p>Callers and watchers find it like a registration. That lasts through its restarts, as does its mailbox.
 *
 * <p>A {@code LinkedGroup} has the linked children of one instance. Each event only notes in the {@code Link}s what is wanted.
 * The group then takes the one step that is due: it stops the last child that must stop, or starts those that may start. So the
 * order is kept, whichever crashes and stops overlap, and no thread waits for a restart or for the end of a parent.
 */
@NullMarked
package io.github.distributedsupervisor.internal.linked;

import org.jspecify.annotations.NullMarked;
