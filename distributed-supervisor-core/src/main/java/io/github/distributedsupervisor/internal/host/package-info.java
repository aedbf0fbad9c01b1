/**
 * The children that run on this node.
 *
 * <p>The control thread of a node can hang. Before a takeover, coordinators still ask this node whether it runs a
 * child. Another thread answers, and must not miss a claim that is under way. So a node notes the name before it writes
 * a claim. It drops the note only when the child is in its list of running children, or the claim was refused. The
 * answering thread reads first the notes and then the list, and so finds every earlier claim. A later claim competes
 * with the takeover for the same revision of the record, and only one of them wins. When the control thread continues,
 * its outdated writes fail in the same way.
 */
@NullMarked
package io.github.distributedsupervisor.internal.host;

import org.jspecify.annotations.NullMarked;
