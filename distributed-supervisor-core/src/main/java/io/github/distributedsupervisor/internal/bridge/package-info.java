/**
 * The contract between the core, the starter and the test kit. Not API.
 *
 * <p>Above all, this is what the core needs from the application's transactions and tables. The starter implements it
 * with Spring, and the test kit in memory. The rest are the rules that all three must apply alike, such as those for
 * retries and for sharing a pool, and the hooks for jobs, listeners, tenants and tests. What only the core uses does
 * not belong here.
 */
@NullMarked
package io.github.distributedsupervisor.internal.bridge;

import org.jspecify.annotations.NullMarked;
