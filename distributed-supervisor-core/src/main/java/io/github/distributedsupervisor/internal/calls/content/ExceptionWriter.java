package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.spi.ExceptionForm;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the exception of a child apart for its caller. Runs user code, so it is used on the child's thread only. */
public record ExceptionWriter(ExceptionClasses classes, MessageCodec codec, SizeLimits limits) {

    /** Returns null for an error, which reaches the caller only as text. */
    public @Nullable Thrown write(Throwable failure) {
        if (!(failure instanceof Exception)) {
            return null;
        }
        String problem;
        try {
            Thrown thrown = write(failure, 1);
            if (thrown.size() <= limits.message()) {
                return thrown;
            }
            problem = "it has " + thrown.size() + " bytes, more than distributed-supervisor.max-message-size allows";
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            problem = "it cannot be read: " + e.getClass().getName();
        }
        List<Thrown.Layer> layers = new ArrayList<>();
        for (Class<?> type : classesOf(failure)) {
            layers.add(new Thrown.Layer(type.getName(), Map.of(), problem));
        }
        return new Thrown(layers, null, null, null);
    }

    private Thrown write(Throwable failure, int depth) {
        String message = failure.getMessage();
        String inner = innerMessageOf(failure);
        Throwable cause = depth < Thrown.DEEPEST ? failure.getCause() : null;
        return new Thrown(
                classesOf(failure).stream().map(type -> layerOf(type, failure)).toList(),
                message,
                inner,
                cause == null ? null : write(cause, depth + 1));
    }

    private static List<Class<?>> classesOf(Throwable failure) {
        List<Class<?>> types = new ArrayList<>();
        for (Class<?> each = failure.getClass(); each != Throwable.class; each = each.getSuperclass()) {
            types.add(each);
        }
        return types;
    }

    /** What {@code getMessage} returns if no class outside the JDK overrides it. */
    private static @Nullable String innerMessageOf(Throwable failure) {
        Class<?> first = null;
        for (Class<?> each : classesOf(failure)) {
            first = each.getModule().isOpen(each.getPackageName(), ExceptionWriter.class.getModule()) ? each : first;
        }
        if (first == null) {
            return failure.getMessage();
        }
        try {
            return (String) MethodHandles.privateLookupIn(first, MethodHandles.lookup())
                    .findSpecial(first.getSuperclass(), "getMessage", MethodType.methodType(String.class), first)
                    .invoke(failure);
        } catch (Throwable e) {
            return failure.getMessage(); // the reader notices if this gives another message
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private Thrown.Layer layerOf(Class<?> type, Throwable failure) {
        Map<String, byte[]> values = new HashMap<>();
        ExceptionForm<?> form = classes.formOf(type.getName());
        if (form != null) {
            values.put(Thrown.Layer.FORM, codec.encode(describe(form, failure)));
        }
        JdkException known = JdkException.of(type);
        if (known != null) {
            values.put(Thrown.Layer.ARGUMENTS, codec.encode(known.argumentsOf(failure)));
            return new Thrown.Layer(type.getName(), values, "");
        }
        for (Field field : ExceptionClasses.fieldsOf(type)) {
            String problem = "its field '" + field.getName() + "' cannot be ";
            try {
                field.trySetAccessible();
                Object value = field.get(failure);
                if (value != null && value == failure.getCause()) {
                    values.put(field.getName() + Thrown.Layer.IS_CAUSE, new byte[0]);
                } else { // the class of an enum is known from the field, so it need not be allowed
                    Object sent = field.getType().isEnum() && value instanceof Enum<?> e ? e.name() : value;
                    values.put(field.getName(), codec.encode(sent));
                }
            } catch (IllegalAccessException e) {
                // NullPointerException caches its message in such fields
                if (!Modifier.isTransient(field.getModifiers())) {
                    return new Thrown.Layer(type.getName(), values, problem + "read");
                }
            } catch (InvalidMessageException e) {
                if (!Modifier.isTransient(field.getModifiers())) {
                    return new Thrown.Layer(type.getName(), values, problem + "sent: " + e.getMessage());
                }
            }
        }
        return new Thrown.Layer(type.getName(), values, "");
    }

    private <E extends Exception> @Nullable Object describe(ExceptionForm<E> form, Throwable failure) {
        return form.describe(form.type().cast(failure), value -> {
            try {
                return codec.encode(value).length <= limits.message() / 8;
            } catch (InvalidMessageException e) {
                return false;
            }
        });
    }
}
