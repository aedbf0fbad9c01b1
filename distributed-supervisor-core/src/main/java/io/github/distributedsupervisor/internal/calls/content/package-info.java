/** What a call and its reply carry: the method, the arguments, the caller's context, the child's exception. Uses no Hazelcast. */
@NullMarked
package io.github.distributedsupervisor.internal.calls.content;

import org.jspecify.annotations.NullMarked;
