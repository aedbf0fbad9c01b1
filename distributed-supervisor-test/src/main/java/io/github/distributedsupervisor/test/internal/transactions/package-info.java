/** The transactions of children whose rows are in memory, and the faults of commits. */
@NullMarked
package io.github.distributedsupervisor.test.internal.transactions;

import org.jspecify.annotations.NullMarked;
