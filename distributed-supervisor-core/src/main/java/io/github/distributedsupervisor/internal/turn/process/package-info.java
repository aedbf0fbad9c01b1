/**
 * Starts and stops one instance, and chooses its next step. {@code ChildProcess} is the entry, and
 * {@code ChildInstance} puts the parts from the other packages together.
 */
@NullMarked
package io.github.distributedsupervisor.internal.turn.process;

import org.jspecify.annotations.NullMarked;
