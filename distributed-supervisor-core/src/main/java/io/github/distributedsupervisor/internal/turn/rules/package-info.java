/**
 * Decides how a turn has ended, and what follows from that. Nothing here has a state or a thread.
 *
 * <p>After an exception, {@code TurnFailureClassifier} names the case, or {@code JobFailureClassifier} for the run of a
 * job. {@code ExceptionRules} judges the exception within that case, and {@code TurnDamageClassifier} adds what else
 * has gone wrong. {@code TurnRules} then says what is saved, returned and retried.
 */
@NullMarked
package io.github.distributedsupervisor.internal.turn.rules;

import org.jspecify.annotations.NullMarked;
