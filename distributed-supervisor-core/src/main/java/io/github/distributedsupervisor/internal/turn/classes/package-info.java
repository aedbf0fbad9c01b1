/** Reads the annotations of a child's class, and refuses a class whose fields or types would give wrong results. */
@NullMarked
package io.github.distributedsupervisor.internal.turn.classes;

import org.jspecify.annotations.NullMarked;
