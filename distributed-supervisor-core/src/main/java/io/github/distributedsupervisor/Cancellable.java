package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a child's interface whose work ends when its caller no longer waits. The method must return a future
 * or a {@code Mono}. What it has returned is cancelled when the caller cancels its own future or subscription, when the
 * call times out, and when the caller's node is lost. The child then takes its next message.
 *
 * <p>Without this annotation, a method runs to its end. Streams can always be cancelled.
 *
 * <p>A cancelled call that is still in the mailbox is skipped. Changes of the state are not undone, and
 * {@code CompletableFuture.cancel} interrupts no thread.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Cancellable {}
