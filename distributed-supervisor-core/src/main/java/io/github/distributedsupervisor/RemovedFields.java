package io.github.distributedsupervisor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Fields that a class had earlier, and whose saved values may be dropped. Needed only when the class has also gained a
 * similar field: that looks like a rename, and is refused without this annotation or {@link FormerName}.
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
