/** The methods that callers can use, and what travels with a call: the caller's context, the child's exception. Uses no Hazelcast. */
@NullMarked
package io.github.distributedsupervisor.internal.calls;

import org.jspecify.annotations.NullMarked;
