/** Runs durable listeners. One child owns each of them, and takes its events from the table of durable messages. */
@NullMarked
package io.github.distributedsupervisor.internal.events;

import org.jspecify.annotations.NullMarked;
