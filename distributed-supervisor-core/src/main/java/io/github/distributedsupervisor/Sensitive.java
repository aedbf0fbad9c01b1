package io.github.distributedsupervisor;

import io.github.distributedsupervisor.operations.StateNode;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Hides a value from operators: in the {@linkplain StateNode tree} of a saved state, and in the arguments of a durable
 * message that has failed. On a field or a record component, it hides all that this field refers to. On a class or an
 * interface, it hides each object of that type, and on an enum constant all constants of that enum. On a parameter of a
 * method, in the receiver's interface or class, it hides that argument of a message. On a parameter of a constructor,
 * where Kotlin puts it, it hides the field of that name, or else all fields of that type.
 *
 * <p>A renamed field stays hidden. A node shows no value whose field, class or method it does not know.
 *
 * <p>The value is still saved, and is not encrypted. The library's own error texts leave it out, but the text of an
 * exception that your code throws is shown as it is.
 */
@Documented
@Target({ElementType.FIELD, ElementType.PARAMETER, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Sensitive {}
