/** What one instance saves: its state, its reminders, its tenant, and the receipts of the calls that take effect once. */
@NullMarked
package io.github.distributedsupervisor.internal.turn.state;

import org.jspecify.annotations.NullMarked;
