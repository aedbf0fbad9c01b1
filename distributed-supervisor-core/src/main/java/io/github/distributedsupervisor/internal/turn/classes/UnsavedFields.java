package io.github.distributedsupervisor.internal.turn.classes;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Refuses each field beside the state of an entity that is neither injected and left alone, nor final and immutable, nor transient. */
final class UnsavedFields implements ChildRule {

    private static final Logger LOG = LogText.logger(UnsavedFields.class);

    @Override
    public List<Slip> slipsOf(Class<?> type, boolean sleeps) {
        List<String> names = ChildClass.of(type).entity() ? namesIn(type) : List.of();
        if (names.isEmpty()) {
            return List.of();
        }
        return List.of(new Slip(
                "The fields " + names + " of the entity " + type.getName()
                        + " are not saved, so their values would be lost when it sleeps, moves or rolls back.",
                (Stateful.class.isAssignableFrom(type)
                                ? "Keep the data of an entity in its state."
                                : "Extend EntityChild and keep the data in its state, or load it in onStart.")
                        + " Make a constant static. Mark a cache or a setting as transient (@Transient in Kotlin)."));
    }

    private static List<String> namesIn(Class<?> type) {
        try {
            MutableFields mutable = new MutableFields(type);
            return besideState(type)
                    .filter(mutable::canChange)
                    .map(Field::getName)
                    .toList();
        } catch (NoSuchMethodException | TypeNotPresentException | LinkageError e) {
            LOG.debug("Cannot inspect the fields of {}", type.getName(), e); // a library may lack an optional class
            return List.of();
        }
    }

    /** Returns no fields where the entity's own code may save or load any of them. */
    private static Stream<Field> besideState(Class<?> type) throws NoSuchMethodException {
        if (EntityChild.class.isAssignableFrom(type)) {
            return DataTypes.fieldsOf(type);
        }
        // without EntityChild, it has to keep the id that onStart gets
        boolean starts = type.getMethod("onStart", ChildContext.class).getDeclaringClass() != Child.class;
        Stream<Field> fields =
                DataTypes.fieldsOf(type).filter(field -> !field.getName().equals("id"));
        if (!Stateful.class.isAssignableFrom(type)) {
            return starts && new InjectedFields(type).anyExist() ? Stream.empty() : fields;
        }
        Method capture = type.getMethod("captureState");
        Predicate<Field> isState = field -> field.getGenericType().equals(capture.getGenericReturnType());
        boolean hasStateField = !capture.getReturnType().getPackageName().equals("java.lang")
                && DataTypes.fieldsOf(type).anyMatch(isState);
        return hasStateField ? fields.filter(isState.negate()) : Stream.empty();
    }
}
