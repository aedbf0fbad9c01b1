package io.github.distributedsupervisor.boot.internal.threadlocals;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a propagator carries a static {@link ThreadLocal}, by trying it. It must both read and write the field, because
 * a method such as {@code clear()} often removes other values too.
 *
 * @param reader reads the value like the propagator, but passes on an exception
 */
public record CarrierProbe(ContextPropagator propagator, Supplier<@Nullable Object> reader) {

    /** Also put into fields of other types. Code that then fails to cast it has shown that it uses the field. */
    private static final String SAMPLE = "4711";

    private record Failure(Class<?> type, @Nullable String message) {}

    /**
     * Tries the field alone, and beside the others.
     *
     * @param all the fields of the application, because a value may be made of several, and be null without the first
     */
    public boolean carries(FieldPropagator field, List<FieldPropagator> all) {
        ThreadLocal<Object> local = localOf(field);
        List<ThreadLocal<Object>> texts = all.stream()
                .filter(each -> each.valueType().toClass().isInstance(SAMPLE))
                .map(CarrierProbe::localOf)
                .filter(Objects::nonNull)
                .toList();
        return local != null && (carriesBeside(local, List.of()) || carriesBeside(local, texts));
    }

    private static @Nullable ThreadLocal<Object> localOf(FieldPropagator field) {
        try {
            return field.local();
        } catch (RuntimeException | LinkageError e) {
            return null;
        }
    }

    private boolean carriesBeside(ThreadLocal<Object> local, List<ThreadLocal<Object>> others) {
        return ScratchThread.call(propagator.name(), () -> {
            try {
                others.forEach(each -> each.set(SAMPLE));
                local.remove();
                Object without = outcomeOf(reader);
                local.set(SAMPLE);
                Object with = outcomeOf(reader);
                return !Objects.equals(with, without) && (clears(local) || restores(local, with));
            } catch (RuntimeException e) {
                return false; // a subclass of ThreadLocal has refused the sample
            }
        });
    }

    private boolean clears(ThreadLocal<Object> local) {
        return failsToCast(null) || !SAMPLE.equals(outcomeOf(local::get));
    }

    private boolean restores(ThreadLocal<Object> local, @Nullable Object value) {
        local.remove();
        return value != null
                && !(value instanceof Failure)
                && (failsToCast(value) || SAMPLE.equals(outcomeOf(local::get)));
    }

    /** Restores the value. */
    private boolean failsToCast(@Nullable Object value) {
        return outcomeOf(() -> propagator.restore(value)) instanceof Failure failure
                && failure.type() == ClassCastException.class;
    }

    private static @Nullable Object outcomeOf(Supplier<@Nullable Object> code) {
        try {
            return code.get();
        } catch (RuntimeException e) {
            return new Failure(e.getClass(), e.getMessage());
        }
    }
}
