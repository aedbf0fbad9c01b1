package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the parameter that identifies a request to a {@link Durable} child, such as the header {@code Idempotency-Key}.
 * The method behaves as with {@link Once}. In addition, any process may repeat the call with the same key, and gets the
 * first answer. The same key with another method or other arguments causes a {@link RequestKeyException}.
 *
 * <p>An exception that is an answer is remembered too. To refuse a call and leave its key free, throw a {@link
 * RetryLaterException}.
 *
 * <p>The parameter is a {@code String}, {@code UUID}, {@code long} or {@code int} in the interface of the child. It may
 * be null only if the method also has {@link Once}.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface RequestKey {

    /**
     * How long the child remembers the key after its answer.
     *
     * @return from {@code 10m}, the default, to {@code 1h}
     */
    String keepFor() default "10m";
}
