/** Removes the silent and read-only connections that a failover of the database leaves in the application's pool. */
@NullMarked
package io.github.distributedsupervisor.boot.internal.pool;

import org.jspecify.annotations.NullMarked;
