/**
 * An application whose children and job commit their SQL with their turns. It is outside the package of the other nodes,
 * which would otherwise find its children.
 */
@NullMarked
package io.github.distributedsupervisor.multijvm.bookings;

import org.jspecify.annotations.NullMarked;
