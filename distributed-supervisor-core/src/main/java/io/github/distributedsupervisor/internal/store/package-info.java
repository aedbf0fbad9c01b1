/** Calls a store within time limits, and finds out whether it answers. */
@NullMarked
package io.github.distributedsupervisor.internal.store;

import org.jspecify.annotations.NullMarked;
