package io.github.distributedsupervisor.internal.codec;

/**
 * A value does not arrive as it was written.
 *
 * @param why what changes and what to do; it shows no values
 */
record Change(String why) {}
