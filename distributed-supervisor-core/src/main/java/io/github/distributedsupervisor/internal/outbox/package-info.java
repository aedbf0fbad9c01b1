/**
 * The outbox of durable messages and events: inserts them, notifies their receivers, and polls for those that are due.
 * A receiver reads its messages in {@code child}, or in {@code events} if it is a listener. The interface of the table
 * is in {@code transactions}, because the starter implements it.
 */
@NullMarked
package io.github.distributedsupervisor.internal.outbox;

import org.jspecify.annotations.NullMarked;
