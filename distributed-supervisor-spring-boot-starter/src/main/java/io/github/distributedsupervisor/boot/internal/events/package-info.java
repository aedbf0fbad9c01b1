/** Finds the durable listeners of an application, and saves the events for them. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.events;

import org.jspecify.annotations.NullMarked;
