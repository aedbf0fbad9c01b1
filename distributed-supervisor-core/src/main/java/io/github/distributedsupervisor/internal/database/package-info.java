/** The database set-up: gets leases and the right to take over from the list of active nodes. */
@NullMarked
package io.github.distributedsupervisor.internal.database;

import org.jspecify.annotations.NullMarked;
