/**
 * Mutual TLS on all connections of a Hazelcast member. {@code TlsNode} and {@code TlsChannels} use Hazelcast's
 * internals; the other classes know only the JDK's {@code SSLEngine}.
 */
@NullMarked
package io.github.distributedsupervisor.internal.tls;

import org.jspecify.annotations.NullMarked;
