package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Fields that a class had earlier, and whose saved values may be dropped. Without this annotation, a state keeps such
 * a value for a version that has the field, and a message that has one is refused.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RemovedFields {

    /**
     * The names of the fields.
     *
     * @return the names
     */
    String[] value();
}
