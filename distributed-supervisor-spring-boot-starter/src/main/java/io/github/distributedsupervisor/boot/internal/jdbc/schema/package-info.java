/**
 * Creates and completes the tables and their indexes. {@code StoreSchema} is the entry.
 *
 * <p>On MySQL, queries name their index, because the statistics of a queue are always out of date. {@code IndexHints}
 * finds it by its columns, each minute and when the server refuses a name.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import org.jspecify.annotations.NullMarked;
