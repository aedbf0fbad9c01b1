package io.github.distributedsupervisor.boot.internal.threadlocals;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Carries the value of a static {@link ThreadLocal}. Its name is that of the field, such as {@code com.example.TenantContext.CURRENT}. */
public final class FieldPropagator implements ContextPropagator {

    private final Field field;
    private final String name;

    private FieldPropagator(Field field) {
        this.field = field;
        this.name = field.getDeclaringClass().getName().replace('$', '.') + "." + field.getName();
    }

    /** Empty unless the name is that of a static {@link ThreadLocal}. A nested class follows a dot or a dollar sign. */
    public static Optional<FieldPropagator> named(String name, @Nullable ClassLoader classLoader) {
        int end = name.lastIndexOf('.');
        StringBuilder className = new StringBuilder(name.substring(0, Math.max(0, end)));
        Optional<FieldPropagator> found = Optional.empty();
        int dot = end;
        while (dot > 0 && found.isEmpty()) {
            found = of(className.toString(), name.substring(end + 1), classLoader);
            dot = className.lastIndexOf(".");
            if (dot > 0) {
                className.setCharAt(dot, '$');
            }
        }
        return found;
    }

    /** Does not initialize the class. */
    static Optional<FieldPropagator> of(String className, String fieldName, @Nullable ClassLoader classLoader) {
        try {
            Field field = ClassUtils.forName(className, classLoader).getDeclaredField(fieldName);
            return Modifier.isStatic(field.getModifiers()) && ThreadLocal.class.isAssignableFrom(field.getType())
                    ? Optional.of(new FieldPropagator(field))
                    : Optional.empty();
        } catch (ReflectiveOperationException | LinkageError e) {
            return Optional.empty();
        }
    }

    Field field() {
        return field;
    }

    /** The declared type argument. */
    public ResolvableType valueType() {
        return ResolvableType.forField(field).as(ThreadLocal.class).getGeneric(0);
    }

    /** Throws an exception if the field cannot be read. */
    public void check() {
        try {
            local();
        } catch (RuntimeException | LinkageError e) {
            throw new InvalidSupervisorSetupException(
                    "The static ThreadLocal " + name + " cannot be read: " + e,
                    "Open its package to the starter, or define a ThreadLocalAccessor bean for it.",
                    e);
        }
    }

    /** Read each time, because the field need not be final. Null while it is not assigned. */
    @SuppressWarnings("unchecked") // it gets only values that the same field has had
    @Nullable
    ThreadLocal<Object> local() {
        ReflectionUtils.makeAccessible(field);
        return (ThreadLocal<Object>) ReflectionUtils.getField(field, null);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public @Nullable Object capture() {
        ThreadLocal<Object> local = local();
        try {
            return local == null ? null : local.get();
        } catch (RuntimeException e) {
            return null; // some initial values are an exception
        }
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        Object before = capture();
        set(value);
        return () -> set(before);
    }

    private void set(@Nullable Object value) {
        ThreadLocal<Object> local = local();
        if (local != null && value == null) {
            local.remove();
        } else if (local != null) {
            local.set(value);
        }
    }
}
