/**
 * Wires the parts of a node, and joins and leaves the cluster. Answers the public API, with requests to the
 * coordinators and reads of the records.
 *
 * <h2>History</h2>
 *
 * <p>The history tells operators what has happened to children and nodes.
 * A listener writes it, so it delays no child. It lies in Hazelcast ringbuffers, which have a fixed
 * size and outlive nodes and children. The hash of a child's name chooses one of 16 buffers, and one more has the
 * latest events of all children. A merge keeps only the buffers of the larger side, so a reader cannot rely on a
 * position in them.
 */
@NullMarked
package io.github.distributedsupervisor.internal.node;

import org.jspecify.annotations.NullMarked;
