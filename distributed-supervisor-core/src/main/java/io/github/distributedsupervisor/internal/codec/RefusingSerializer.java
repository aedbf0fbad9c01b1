package io.github.distributedsupervisor.internal.codec;

import java.util.Set;
import org.apache.fory.Fory;
import org.apache.fory.config.Config;
import org.apache.fory.context.ReadContext;
import org.apache.fory.context.WriteContext;
import org.apache.fory.exception.InsecureException;
import org.apache.fory.resolver.ClassResolver;
import org.apache.fory.serializer.Serializer;

/**
 * Refuses JDK classes that are not allowed. Fory has built-in serializers for some JDK classes and does not ask its
 * type checker about them. Some are dangerous, such as regular expressions that take forever to match, or buffers of
 * any size. This serializer replaces those of Fory.
 */
final class RefusingSerializer<T> extends Serializer<T> {

    /**
     * Classes that are not allowed by themselves, but needed by allowed ones: by {@code List.subList}, sorted
     * collections, lambdas and exceptions.
     */
    private static final Set<String> NEEDED = Set.of(
            "java.lang.Class",
            "java.lang.StackTraceElement",
            "java.lang.Void",
            "java.lang.invoke.SerializedLambda",
            "java.util.ArrayList$SubList",
            "java.util.AbstractList$SubList",
            "java.util.AbstractList$RandomAccessSubList",
            "java.util.Comparators$NaturalOrderComparator");

    private RefusingSerializer(Config config, Class<T> type) {
        super(config, type);
    }

    /** Replaces Fory's serializer of each JDK class that is not allowed. */
    static void replaceIn(Fory fory, AllowedTypes allowed) {
        ClassResolver resolver = (ClassResolver) fory.getTypeResolver();
        for (Class<?> type : resolver.getRegisteredClasses()) {
            String name = type.getName();
            boolean needed = NEEDED.contains(name) || Throwable.class.isAssignableFrom(type);
            if (name.startsWith("java.") && !needed && !allowed.allows(name)) {
                resolver.registerInternalSerializer(type, new RefusingSerializer<>(fory.getConfig(), type));
            }
        }
    }

    @Override
    public void write(WriteContext context, T value) {
        throw refusal();
    }

    @Override
    public T read(ReadContext context) {
        throw refusal();
    }

    private InsecureException refusal() {
        return new InsecureException("the class " + type.getName() + " is not allowed in messages");
    }
}
