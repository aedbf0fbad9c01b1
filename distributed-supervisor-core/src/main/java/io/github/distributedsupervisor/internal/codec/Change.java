package io.github.distributedsupervisor.internal.codec;

/**
 * A value does not arrive as it was written.
 *
 * @param type the class that causes the change
 * @param why what changes and what to do; it shows no values
 */
record Change(Class<?> type, String why) {}
