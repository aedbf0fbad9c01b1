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
 *
 * <p>{@code keepFor} takes no placeholder. An unchecked refusal by validation or security leaves the key free.
 *
 * <p>A retry does not pass the child's method security. A receipt therefore goes only to
 * a caller with the same user name. Each tenant has its own keys. A {@code ContextPropagator} of the application says in
 * {@code identityOf} whether its value counts too.
 *
 * <h2>Inherited and default methods</h2>
 *
 * <p>The annotations apply to each declaration of a method, also where a sub-interface declares a generic method again.
 * An interface is refused if it turns such a method into a {@code @Cast} or a stream, or puts the key on another
 * parameter.
 *
 * <p>A default method runs inside the entity, where its call of another method gets no receipt. So the default method
 * needs the annotation itself:
 *
 * <pre>{@code
 * int deposit(@RequestKey String key, int cents);
 *
 * default int depositOneEuro(@RequestKey String key) {   // without the annotation, its calls are refused
 *     return deposit(key, 100);
 * }
 * }</pre>
 *
 * <p>If the key may be inside another parameter, such as a request object, the start of the child warns, and the calls
 * are refused too.
 *
 * <h2>Changed classes</h2>
 *
 * <p>A retry still matches after the classes of its arguments have changed, because a receipt has a hash of each field.
 * The hashes take about 60 bytes, 7 for each field and 12 each for the user and the tenant. Without a database, they have a
 * second budget of {@code max-receipts-size}. Beyond that budget, or beyond 250 different fields, classes and constants, a
 * receipt survives only renames. A renamed method counts as another request.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface RequestKey {

    /**
     * How long the child remembers the key after its answer. The default is longer than the retries of an event or a
     * message. With the default, a retry in the second week also lets the time begin again, which covers a reminder or
     * job that is retried without an end.
     *
     * @return from {@code 10m} to {@code 3650d}
     */
    String keepFor() default "14d";
}
