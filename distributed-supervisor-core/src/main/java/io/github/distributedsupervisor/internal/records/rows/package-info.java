/** Lets the row of each child decide who owns it. This is the recommended set-up. */
@NullMarked
package io.github.distributedsupervisor.internal.records.rows;

import org.jspecify.annotations.NullMarked;
