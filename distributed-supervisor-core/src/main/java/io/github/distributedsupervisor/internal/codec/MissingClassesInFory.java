package io.github.distributedsupervisor.internal.codec;

import java.util.Map;
import java.util.Objects;
import org.apache.fory.Fory;
import org.apache.fory.collection.LongMap;
import org.apache.fory.config.Config;
import org.apache.fory.config.ForyBuilder;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.meta.TypeDef;
import org.apache.fory.resolver.TypeInfo;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.Serializer;
import org.apache.fory.serializer.UnknownClass.UnknownEnum;
import org.jspecify.annotations.Nullable;

/**
 * Lets a Fory go on when a container names a class that this node lacks. Its objects are read by {@link GraphReader} anyway.
 * Fory would make up the constants of a missing enum, so they are handed to that reader too.
 */
final class MissingClassesInFory {

    private MissingClassesInFory() {}

    /** The package of a class that is gone may be gone from the settings too. Other classes are still not loaded. */
    static ForyBuilder addTo(ForyBuilder builder, ClassLoader loader, AllowedTypes allowed) {
        return builder.withDeserializeUnknownClass(true)
                .withTypeChecker((resolver, name) ->
                        allowed.allows(name) || name.equals(UnknownEnum.class.getName()) || isMissing(name, loader));
    }

    private static boolean isMissing(String name, ClassLoader loader) {
        String file = name.replace('.', '/') + ".class";
        ClassLoader ofThread = Thread.currentThread().getContextClassLoader(); // where Fory looks next
        return !name.startsWith("[")
                && loader.getResource(file) == null
                && (ofThread == null || ofThread.getResource(file) == null);
    }

    static void registerWith(Fory fory) {
        Object registry = JdkForms.inside(fory.getTypeResolver(), "extRegistry")[0];
        JdkForms.field(registry, "typeInfoByTypeDefId").set(registry, new ReadTypes(fory.getTypeResolver()));
    }

    /** Unlike Fory's serializers for enums, it can return something else for a constant that is missing. */
    static Serializer<?> constantsOf(String className, Config config) {
        return new Constants(config, className);
    }

    /** Fory has no setting for the serializer of a missing enum, but puts each type here before it uses it. */
    private static final class ReadTypes extends LongMap<TypeInfo> {

        private final TypeResolver resolver;

        ReadTypes(TypeResolver resolver) {
            this.resolver = resolver;
        }

        @Override
        public TypeInfo put(long id, TypeInfo type) {
            if (type.getType() != UnknownEnum.class) {
                return super.put(id, type);
            }
            Map<?, ?> definitions = (Map<?, ?>) JdkForms.inside(resolver.getSharedRegistry(), "remoteTypeDefById")[0];
            TypeDef saved = (TypeDef) Objects.requireNonNull(definitions.get(id));
            type.setSerializer(new Constants(resolver.getConfig(), saved.getClassName()));
            TypeInfo own = new TypeInfo(UnknownEnum.class, saved); // all missing enums share the other one
            own.setSerializer(type.getSerializer());
            return super.put(id, own);
        }
    }

    private static final class Constants extends Serializer<Object> {

        private final String className;

        Constants(Config config, String className) {
            super(config, Object.class, false, true);
            this.className = className;
        }

        @Override
        public void write(WriteContext context, Object value) {
            throw new UnsupportedOperationException("only for reading");
        }

        @Override
        public @Nullable Object read(ReadContext context) {
            return ((GraphReader) context.getRefReader()).constantForFory(className, context.readString());
        }
    }
}
