/**
 * The records of the children, one for each name. They are changed only by compare-and-set, in the map or in
 * the rows of a database.
 */
@NullMarked
package io.github.distributedsupervisor.internal.records;

import org.jspecify.annotations.NullMarked;
