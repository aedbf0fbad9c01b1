/** The time of the cluster, and when a schedule is due. */
@NullMarked
package io.github.distributedsupervisor.internal.time;

import org.jspecify.annotations.NullMarked;
