/** What waits for one child: its messages, until their turn or their deadline, and its answers, until their commit. */
@NullMarked
package io.github.distributedsupervisor.internal.turn.mailbox;

import org.jspecify.annotations.NullMarked;
