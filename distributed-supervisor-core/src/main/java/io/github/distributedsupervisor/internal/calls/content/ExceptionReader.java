package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.spi.ExceptionForm;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Creates the exception for the caller of a child that threw one. That is a copy of the child's exception if the caller
 * expects it, and a {@link ChildInvocationException} otherwise. Runs user code.
 */
public record ExceptionReader(ExceptionClasses classes, MessageCodec codec) {

    /** What the child's node says about an exception. */
    public interface Failure {
        String type();

        String message();

        String stack();

        boolean crashed();

        boolean refused();

        @Nullable
        Thrown thrown();
    }

    /**
     * Creates the exception for a caller.
     *
     * @param declared the exceptions that the called method declares
     */
    public Exception read(String child, Failure failed, List<Class<?>> declared) {
        Exception rejection = Rejection.isRetryLater(failed) ? retryLater(child, failed) : Rejection.in(failed, child);
        if (rejection != null) {
            return rejection;
        }
        Thrown thrown = failed.thrown() != null ? failed.thrown() : fromText(failed, declared);
        Copying copying = new Copying(declared);
        Exception copy = copying.nearest(thrown, type -> isExpected(type, failed, declared));
        ChildInvocationException text = new ChildInvocationException(
                child, failed.type(), failed.message(), failed.stack(), failed.crashed(), copying.advice());
        if (copy != null) {
            return attach(text, copy);
        }
        Predicate<Class<?>> fits =
                type -> type.getName().equals(failed.type()) || classes.formOf(type.getName()) != null;
        Exception answer = failed.crashed() ? null : new Copying(declared).nearest(thrown, fits);
        return answer == null ? text : attach(answer, text);
    }

    /** The suppressed exception has the child's stack trace, and shows that the caller has not asked for the retry. */
    private RetryLaterException retryLater(String child, Failure failed) {
        Thrown thrown = failed.thrown();
        byte[] field = thrown == null ? null : thrown.layers().get(0).values().get("retryAfter");
        RetryLaterException copy = field != null && codec.decode(field) instanceof Duration delay
                ? RetryLaterException.after(delay, failed.message())
                : new RetryLaterException(failed.message());
        copy.addSuppressed(
                new ChildInvocationException(child, failed.type(), failed.message(), failed.stack(), false, ""));
        return copy;
    }

    /** {@code throws Exception} stands for the checked exceptions only, so that a crash stays recognizable. */
    private static boolean isExpected(Class<?> type, Failure failed, List<Class<?>> declared) {
        if (type.isAssignableFrom(ChildInvocationException.class)
                && !type.getName().equals(failed.type())) {
            return false; // the same catch clauses apply to the text, which says more
        }
        if (!RuntimeException.class.isAssignableFrom(type)) {
            return declared.stream().anyMatch(each -> each.isAssignableFrom(type));
        }
        return failed.refused()
                || declared.stream()
                        .anyMatch(each -> RuntimeException.class.isAssignableFrom(each) && each.isAssignableFrom(type));
    }

    /** For a failure that is sent only as text. That is enough for a class without fields. */
    private Thrown fromText(Failure failed, List<Class<?>> declared) {
        List<Thrown.Layer> layers = new ArrayList<>();
        Class<?> type = Objects.requireNonNullElse(classes.find(failed.type(), declared), Throwable.class);
        for (Class<?> each = type; each != Throwable.class; each = each.getSuperclass()) {
            boolean complete = ExceptionClasses.fieldsOf(each).isEmpty();
            String problem = "the child's node has not sent its fields";
            layers.add(new Thrown.Layer(each.getName(), Map.of(), complete ? "" : problem));
        }
        return new Thrown(layers, failed.message(), failed.message(), null);
    }

    /** Makes one exception the cause of another, or adds it as suppressed if that has its own idea of a cause. */
    private static Exception attach(Throwable inner, Exception outer) {
        try {
            if (outer.getCause() == null && !overrides(outer.getClass(), "getCause")) {
                outer.initCause(inner);
                return outer;
            }
        } catch (IllegalStateException e) {
            // a constructor has set the cause to null
        }
        outer.addSuppressed(inner);
        return outer;
    }

    private static boolean overrides(Class<?> type, String method) {
        try {
            return type.getMethod(method).getDeclaringClass() != Throwable.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(method, e);
        }
    }

    /** One attempt to copy an exception. Remembers why its own class could not be used. */
    private final class Copying {

        private final List<Class<?>> declared;
        private String problem = "";
        private boolean expected;

        Copying(List<Class<?>> declared) {
            this.declared = declared;
        }

        /** A copy of the exception's class, or of the nearest superclass that is possible. Null when none is. */
        @Nullable
        Exception nearest(Thrown thrown, Predicate<Class<?>> wanted) {
            for (Thrown.Layer layer : thrown.layers()) {
                Class<?> type = classes.find(layer.type(), declared);
                if (type == null) {
                    note("the caller's node lacks the class, or distributed-supervisor.message-packages does not"
                            + " allow it");
                } else if (wanted.test(type)) {
                    expected = true;
                    try {
                        return copy(type, layer, thrown);
                    } catch (Incomplete e) {
                        note(String.valueOf(e.getMessage()));
                    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
                        note(e.toString());
                    }
                }
            }
            return null;
        }

        private void note(String newProblem) {
            problem = problem.isEmpty() ? newProblem : problem;
        }

        String advice() {
            return expected && !problem.isEmpty() ? "The caller cannot get this exception itself: " + problem : "";
        }

        private Exception copy(Class<?> type, Thrown.Layer layer, Thrown thrown)
                throws ReflectiveOperationException, Incomplete {
            ExceptionForm<?> form = classes.formOf(layer.type());
            byte[] description = layer.values().get(Thrown.Layer.FORM);
            Throwable cause = causeOf(thrown);
            Inherited inherited = form == null ? inheritedBy(type, thrown) : null;
            Exception copy = form != null && description != null
                    ? form.recreate(thrown.message(), codec.decode(description))
                    : byFields(
                            type,
                            inherited == null
                                    ? Throwable.class
                                    : inherited.form().type(),
                            thrown,
                            cause);
            if (inherited != null) {
                inherited.fill(copy, thrown.message());
            }
            if (cause != null) {
                try {
                    copy.initCause(cause);
                } catch (IllegalStateException e) {
                    // the form has set a cause
                }
            }
            if (form == null && inherited == null && !Objects.equals(copy.getMessage(), thrown.message())) {
                throw new Incomplete("its message depends on more than its fields");
            }
            return copy;
        }

        private @Nullable Throwable causeOf(Thrown thrown) {
            Thrown cause = thrown.cause();
            if (cause == null) {
                return null;
            }
            Exception copy = new Copying(declared).nearest(cause, any -> true);
            return copy != null ? copy : new Throwable(cause.message());
        }

        /** Null unless a superclass has a form, and fields that could not be sent. */
        private @Nullable Inherited inheritedBy(Class<?> type, Thrown thrown) {
            Inherited nearest = null;
            for (Thrown.Layer layer : thrown.layers()) {
                ExceptionForm<?> form = classes.formOf(layer.type());
                byte[] description = layer.values().get(Thrown.Layer.FORM);
                if (nearest == null
                        && form != null
                        && description != null
                        && form.type().isAssignableFrom(type)) {
                    nearest = new Inherited(form, codec.decode(description));
                }
                if (nearest != null && !layer.problem().isEmpty()) {
                    return nearest;
                }
            }
            return null;
        }

        /** @param above the first superclass whose fields are left out */
        private Exception byFields(Class<?> type, Class<?> above, Thrown thrown, @Nullable Throwable cause)
                throws ReflectiveOperationException, Incomplete {
            if (Modifier.isAbstract(type.getModifiers())) {
                throw new Incomplete(type.getName() + " is abstract");
            }
            String message = overrides(type, "getMessage") ? thrown.innerMessage() : thrown.message();
            @Nullable Object[] arguments = {message};
            for (Class<?> each = type; each != above; each = each.getSuperclass()) {
                byte[] encoded = valuesOf(each, thrown).get(Thrown.Layer.ARGUMENTS);
                JdkException known = JdkException.of(each);
                if (known != null) {
                    arguments = (Object[]) Objects.requireNonNull(codec.decode(Objects.requireNonNull(encoded)));
                    arguments[0] = known.takesMessage() ? message : arguments[0];
                }
            }
            Exception copy = ExceptionClasses.create(type, arguments);
            for (Class<?> each = type; each != above; each = each.getSuperclass()) {
                Map<String, byte[]> values = valuesOf(each, thrown);
                for (Field field : ExceptionClasses.fieldsOf(each)) {
                    byte[] value = values.get(field.getName());
                    // as in a message, another version of the class may lack a field
                    if (value != null || values.containsKey(field.getName() + Thrown.Layer.IS_CAUSE)) {
                        field.setAccessible(true);
                        field.set(copy, value == null ? cause : valueOf(field, value));
                    }
                }
            }
            return copy;
        }

        private @Nullable Object valueOf(Field field, byte[] encoded) throws Incomplete {
            Object value = codec.decode(encoded);
            if (value == null || !field.getType().isEnum()) {
                return value;
            }
            return Arrays.stream(field.getType().getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(value))
                    .findFirst()
                    .orElseThrow(() -> new Incomplete(field.getType().getName() + " has no constant " + value));
        }

        private Map<String, byte[]> valuesOf(Class<?> type, Thrown thrown) throws Incomplete {
            Thrown.Layer layer = thrown.layers().stream()
                    .filter(each -> each.type().equals(type.getName()))
                    .findFirst()
                    .orElseThrow(() -> new Incomplete("it does not extend " + type.getName() + " on the child's node"));
            if (!layer.problem().isEmpty()) {
                throw new Incomplete(layer.problem());
            }
            return layer.values();
        }
    }

    /** The part of an exception that the form of a superclass has carried. */
    private record Inherited(
            ExceptionForm<?> form, @Nullable Object description) {

        void fill(Exception copy, @Nullable String message) throws IllegalAccessException, Incomplete {
            Exception source = form.recreate(message, description);
            for (Class<?> each = form.type(); each != Throwable.class; each = each.getSuperclass()) {
                for (Field field : ExceptionClasses.fieldsOf(each)) {
                    field.setAccessible(true);
                    field.set(copy, field.get(source));
                }
            }
            if (!Objects.deepEquals(describe(form, copy), description)) {
                throw new Incomplete(
                        "the fields of " + form.type().getName() + " do not have all that its form carries");
            }
        }

        private static <E extends Exception> @Nullable Object describe(ExceptionForm<E> form, Exception copy) {
            return form.describe(form.type().cast(copy), any -> true);
        }
    }

    /** A copy would differ from the original. */
    private static final class Incomplete extends Exception {

        Incomplete(String why) {
            super(why, null, false, false);
        }
    }
}
