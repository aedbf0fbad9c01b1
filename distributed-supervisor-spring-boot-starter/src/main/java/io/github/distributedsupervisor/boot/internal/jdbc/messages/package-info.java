/**
 * The table of durable messages and events. {@code JdbcMessageTable} is the entry.
 *
 * <h2>Backlogs</h2>
 *
 * <p>A listener reads the events for about 0.4 s of its recent throughput, because it must read an event again that has
 * waited for a second.
 *
 * <p>{@code ReadyHeads} chooses how a sweep finds the receivers that have work, and {@code ReceiverWalk} jumps over the
 * types that are paused or unknown. Their rows stay as they are, so a resume on any node changes only the row of the
 * pause. A message that waits for its retry keeps {@code due_at = 0}, because it must hold back the later ones.
 * {@code BacklogCounts} reuses the count of what stands still, and {@code EventBookmarks} lets a listener skip deleted
 * events. {@code KeyNotes} spares a listener the keys that are held back, and {@code TableGrowth} keeps PostgreSQL from using the plans for
 * an empty table beside a backlog.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import org.jspecify.annotations.NullMarked;
