/**
 * The kinds of work that become turns: calls, durable messages, runs, timers and the steps of streams. Each is a
 * {@code Work}, which {@code Turns} takes.
 */
@NullMarked
package io.github.distributedsupervisor.internal.turn.work;

import org.jspecify.annotations.NullMarked;
