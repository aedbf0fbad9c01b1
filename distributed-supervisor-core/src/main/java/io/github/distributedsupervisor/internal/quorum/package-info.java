/**
 * Grants leases in a cluster without a database: the nodes confirm each other.
 *
 * <p>A write can be delayed until after a split or a merge, when its revision number may belong to a different record.
 * These checks refuse it:
 *
 * <ul>
 *   <li>Each write names both the revision and the last change that its writer has seen.
 *   <li>A claim also names the incarnation that has ended. The owner of the record accepts it only if it sees the
 *       members that the coordinator has asked, and does not see the old host.
 *   <li>A child does not start if a member has joined and was lost again while its record was being written.
 *   <li>A node that has removed a child's record refuses a late request to start that instance. A leaving node refuses
 *       all starts, even before it announces that it leaves.
 * </ul>
 */
@NullMarked
package io.github.distributedsupervisor.internal.quorum;

import org.jspecify.annotations.NullMarked;
