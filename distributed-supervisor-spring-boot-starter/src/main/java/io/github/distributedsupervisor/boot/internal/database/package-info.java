/** The SQL and the connections of the mode in which the database decides which nodes run children. Not API. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.database;

import org.jspecify.annotations.NullMarked;
