package io.github.distributedsupervisor.internal.codec;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.fory.Fory;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.reflect.FieldAccessor;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.EnumSerializer;
import org.apache.fory.serializer.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Inside a class that serializes itself, Fory finds classes and enum constants by their names, and compares the fields of a
 * container's elements with today's. This teaches it the former names, and leaves the fields to {@link GraphReader}.
 */
final class ChangedClassesInFory {

    private ChangedClassesInFory() {}

    static void registerWith(Fory fory, Classes classes) {
        fory.registerSerializerFactory((resolver, type) -> Enum.class.isAssignableFrom(type) && !Layout.isOfJdk(type)
                ? constantsOf(type, resolver.getConfig())
                : null);
        Object shared = fory.getTypeResolver().getSharedRegistry();
        JdkForms.field(shared, "typeDefDescriptorsCache").set(shared, new SavedFields());
        if (!classes.renames.isEmpty()) {
            addRenamedClasses(fory.getTypeResolver(), classes);
        }
    }

    private static Serializer<?> constantsOf(Class<?> type, Config config) {
        return config.deserializeUnknownClass()
                ? MissingClassesInFory.constantsOf((type.isEnum() ? type : type.getSuperclass()).getName(), config)
                : new Constants(config, type);
    }

    /** Fory has no setting for a second name of a class, but looks into this map before it loads one. */
    @SuppressWarnings("unchecked")
    private static void addRenamedClasses(TypeResolver resolver, Classes classes) {
        Object registry = JdkForms.inside(resolver, "extRegistry")[0];
        Object byName = JdkForms.inside(registry, "registeredClasses")[0];
        FieldAccessor map = JdkForms.field(byName, "valuesByKey");
        map.set(byName, new ClassesByName((Map<String, Class<?>>) map.get(byName), resolver, classes));
    }

    /** Fory prepares to read the fields of an element, and refuses a changed type, although it is never asked to read them. */
    private static final class SavedFields extends ConcurrentHashMap<Object, Object> {

        @Override
        public Object computeIfAbsent(Object key, Function<? super Object, ?> match) {
            try {
                return super.computeIfAbsent(key, match);
            } catch (IllegalArgumentException e) {
                Class<?> type = (Class<?>) JdkForms.inside(key, "type")[0];
                if (Layout.isOfJdk(type) || Layout.of(type).serializesItself) {
                    throw e;
                }
                return List.of();
            }
        }
    }

    private static final class ClassesByName extends HashMap<String, Class<?>> {

        private final TypeResolver resolver;
        private final Classes classes;

        ClassesByName(Map<String, Class<?>> registered, TypeResolver resolver, Classes classes) {
            super(registered);
            this.resolver = resolver;
            this.classes = classes;
        }

        @Override
        public @Nullable Class<?> get(Object key) {
            String name = key.toString();
            if (containsKey(name) || !classes.renames.isFormer(name)) {
                return super.get(name);
            }
            return classes.load(name, resolver);
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static final class Constants extends EnumSerializer {

        Constants(Config config, Class type) {
            super(config, type);
        }

        @Override
        public Enum read(ReadContext context) {
            Layout layout = Layout.of(type.isEnum() ? type : type.getSuperclass());
            String name = context.readString();
            Object constant = layout.constants.get(name);
            if (constant == null) {
                throw new Unfit(MissingConstant.unnamed(layout.type.getName()));
            }
            return (Enum) constant;
        }
    }
}
