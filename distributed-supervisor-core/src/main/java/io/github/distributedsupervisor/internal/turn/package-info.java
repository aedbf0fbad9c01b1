/** One running child: its mailbox, its state, and the turns in which it handles calls, messages and runs. Uses no Hazelcast. */
@NullMarked
package io.github.distributedsupervisor.internal.turn;

import org.jspecify.annotations.NullMarked;
