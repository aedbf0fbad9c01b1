/** Brings a call to the node of its child, and the answer back. */
@NullMarked
package io.github.distributedsupervisor.internal.calls;

import org.jspecify.annotations.NullMarked;
