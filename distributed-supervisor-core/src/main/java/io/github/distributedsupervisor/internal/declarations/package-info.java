/**
 * Compares existing children with the declarations and templates of all nodes.
 *
 * <p>A job that no node declares is not terminated, because the only node that has it may just be restarting. For the
 * same reason, a child whose declaration was removed is only stopped. Its record gets a note that keeps the coordinator
 * from starting it. An older release ignores these {@code SpecNotes}, and starts the child.
 */
@NullMarked
package io.github.distributedsupervisor.internal.declarations;

import org.jspecify.annotations.NullMarked;
