/** The database in memory that decides which nodes of a test cluster run children. Not API. */
@NullMarked
package io.github.distributedsupervisor.test.internal.database;

import org.jspecify.annotations.NullMarked;
