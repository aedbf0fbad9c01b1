package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The earlier names of a field, a record component or an enum constant in a message, argument, answer or state. A value
 * that was saved under one of them is read into this one. On a method, these are the names under which {@link
 * DurableMessages} may still wait.
 */
@Documented
@Target({ElementType.FIELD, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface FormerName {

    /**
     * The earlier names.
     *
     * @return the names
     */
    String[] value();
}
