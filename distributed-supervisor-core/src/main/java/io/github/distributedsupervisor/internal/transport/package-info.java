/**
 * Sends messages and requests between nodes, and defines their format. Beside {@code tls}, the only package that
 * uses Hazelcast's internals.
 */
@NullMarked
package io.github.distributedsupervisor.internal.transport;

import org.jspecify.annotations.NullMarked;
