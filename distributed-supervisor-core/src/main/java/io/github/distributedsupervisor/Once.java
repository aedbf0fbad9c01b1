package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method in the interface of a {@link Durable} child whose calls take effect once. When the answer is lost, for
 * example with the node of the child, the caller's supervisor repeats the call until it is answered or its timeout is
 * over. The child saves a receipt together with its state, and answers a repetition from it.
 *
 * <p>Only the effect on the state happens once. If the node dies before the state is saved, the method runs again, and
 * repeats what it did elsewhere. A call that the application itself repeats is a new call: see {@link RequestKey}.
 *
 * <p>A cluster without a database needs at least one backup.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Once {}
