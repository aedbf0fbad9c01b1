/** Finds the durable listeners of an application, and saves the events for them. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.listeners;

import org.jspecify.annotations.NullMarked;
