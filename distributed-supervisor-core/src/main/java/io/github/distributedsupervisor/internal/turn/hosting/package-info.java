/**
 * The contract between a running child and its host. The host controls a {@code RunningChild}, hears of it as its
 * {@code ProcessOwner}, and saves each {@code ChildChange}.
 */
@NullMarked
package io.github.distributedsupervisor.internal.turn.hosting;

import org.jspecify.annotations.NullMarked;
