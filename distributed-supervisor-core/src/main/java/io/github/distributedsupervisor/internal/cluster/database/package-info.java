/** The database set-up: the list of active nodes, the rules by which it changes, and the leases that follow from it. */
@NullMarked
package io.github.distributedsupervisor.internal.cluster.database;

import org.jspecify.annotations.NullMarked;
