/** Grants leases in a cluster without a database: the nodes confirm each other. */
@NullMarked
package io.github.distributedsupervisor.internal.quorum;

import org.jspecify.annotations.NullMarked;
