/** Lets the messages for one node, and their replies, share operations. Knows nothing of Hazelcast. */
@NullMarked
package io.github.distributedsupervisor.internal.batching;

import org.jspecify.annotations.NullMarked;
