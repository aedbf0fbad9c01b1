/** Wires the parts of a node. Joins and leaves the cluster. */
@NullMarked
package io.github.distributedsupervisor.internal.node;

import org.jspecify.annotations.NullMarked;
