/**
 * The exceptions with which a transaction or a stop ends a turn. The core, the starter and the test kit throw them.
 *
 * <p>Their class names are stored in the failures of children, and are sent to other nodes in replies. A node also
 * compares a stored failure with the name of {@code NotCommittedException}. So none of them may move or get another
 * name.
 */
@NullMarked
package io.github.distributedsupervisor.internal.turn.transactions;

import org.jspecify.annotations.NullMarked;
