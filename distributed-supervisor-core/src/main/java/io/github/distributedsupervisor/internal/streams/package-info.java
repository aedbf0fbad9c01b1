/** Carries streams from children to subscribers, and cancellations back. Knows nothing of Hazelcast. */
@NullMarked
package io.github.distributedsupervisor.internal.streams;

import org.jspecify.annotations.NullMarked;
