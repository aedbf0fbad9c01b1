/** Pure functions that turn records and members into actions. */
@NullMarked
package io.github.distributedsupervisor.internal.placement.decisions;

import org.jspecify.annotations.NullMarked;
