/**
 * Records what happens to children and nodes, and keeps it in the cluster for operators.
 *
 * <p>The history is written by a listener, so it delays no child. It lies in Hazelcast ringbuffers, which have a fixed
 * size and outlive nodes and children. The hash of a child's name chooses one of 16 buffers, and one more has the
 * latest events of all children. A merge keeps only the buffers of the larger side, so a reader cannot rely on a
 * position in them.
 */
@NullMarked
package io.github.distributedsupervisor.internal.history;

import org.jspecify.annotations.NullMarked;
