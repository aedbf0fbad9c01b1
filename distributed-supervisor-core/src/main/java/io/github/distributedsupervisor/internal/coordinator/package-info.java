/**
 * Decides about the names that this node coordinates: start, claim, move, repair.
 *
 * <p>A pass takes a slice of about 1,000 records. With very many records it takes a 32nd of them, because each pass
 * also visits all children of its node. To make up for lost events, one slice of unchanged records is added every 15
 * sweeps. An idle node with many records thus checks them all in 16 minutes.
 *
 * <p>A failover works slice by slice. The coordinator asks the other nodes once for each slice, and their answers are
 * valid only while the members stay the same. Routine checks wait meanwhile. A node that calls a lost child asks its
 * coordinator, which takes that child first. It answers when the child runs, or after a second.
 *
 * <p>A child handles no messages while it moves, so only a few move at a time:
 *
 * <ul>
 *   <li>A new process gets a single child first, because its first start is slow while it loads classes.
 *   <li>A leaving node waits until its partitions have migrated, for at most half of {@code drain-timeout}. It then
 *       hands off 32 children at a time, beginning with the jobs. A busy child lets the next one go first. After a
 *       third of the remaining time, all other children go at once, so that slow ones still leave in time.
 *   <li>To balance the cluster, a coordinator begins the next move when an earlier one has ended, and checks first that
 *       it is still needed. If the placement depends on loads, it plans only as many moves as may be under way.
 * </ul>
 */
@NullMarked
package io.github.distributedsupervisor.internal.coordinator;

import org.jspecify.annotations.NullMarked;
