/** Takes a running cluster from records in memory to rows that own the children. */
@NullMarked
package io.github.distributedsupervisor.internal.records.migration;

import org.jspecify.annotations.NullMarked;
