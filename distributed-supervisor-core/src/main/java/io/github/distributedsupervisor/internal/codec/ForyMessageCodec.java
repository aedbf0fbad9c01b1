package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.fory.Fory;
import org.apache.fory.ThreadSafeFory;
import org.apache.fory.collection.ObjectArray;
import org.apache.fory.config.ForyBuilder;
import org.apache.fory.config.Language;
import org.apache.fory.resolver.TypeInfo;
import org.apache.fory.type.Descriptor;
import org.jspecify.annotations.Nullable;

/**
 * The format before 7: the bytes of Apache Fory 1.6 in compatible mode. Stored records can have it, so the settings of its
 * reader never change.
 */
final class ForyMessageCodec {

    private static final int DEEPEST = 100;

    private final ClassLoader classLoader;
    private final AllowedTypes allowedTypes;
    private final ThreadSafeFory reader;

    private final ClassValue<Boolean> alwaysAllowed = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isAllowed(type, new HashSet<>());
        }
    };

    /** Allows value types and collections of the JDK, and the classes in the given packages and their subpackages. */
    ForyMessageCodec(ClassLoader classLoader, Set<String> packages) {
        this.classLoader = classLoader;
        this.allowedTypes = new AllowedTypes(packages);
        this.reader = newFory(classLoader, allowedTypes);
    }

    private static ThreadSafeFory newFory(ClassLoader classLoader, AllowedTypes allowed) {
        ThreadSafeFory fory =
                builder(classLoader, allowed).withRefTracking(false).buildThreadLocalFory();
        fory.registerCallback(each -> RefusingSerializer.replaceIn(each, allowed));
        return fory;
    }

    /** The settings that all formats share. Call {@link RefusingSerializer#replaceIn} with what it builds. */
    static ForyBuilder builder(ClassLoader classLoader, AllowedTypes allowed) {
        return new ForyBuilder()
                .withLanguage(Language.JAVA)
                .withClassLoader(classLoader)
                .requireClassRegistration(false)
                .suppressClassRegistrationWarnings(true)
                .withCompatible(true)
                .withAsyncCompilation(false)
                .withDeserializeUnknownClass(false)
                .withMaxDepth(DEEPEST)
                .withTypeChecker((resolver, className) -> allowed.allows(className));
    }

    /** Whether each object of an immutable class can be encoded. */
    boolean isAlwaysAllowed(Class<?> immutable) {
        return alwaysAllowed.get(immutable);
    }

    /** Whether a class is allowed and, for a record, also the types of its components. */
    private boolean isAllowed(Class<?> type, Set<Class<?>> seen) {
        if (type.isPrimitive() || !seen.add(type)) {
            return true;
        }
        return allowedTypes.allows(type.getName())
                && (!type.isRecord()
                        || Arrays.stream(type.getRecordComponents())
                                .allMatch(component -> isAllowed(component.getType(), seen)));
    }

    /** @param check gets the fields that the bytes have for each class */
    @Nullable
    Object decode(byte[] bytes, BiConsumer<Class<?>, List<Descriptor>> check) {
        try {
            return SimpleValues.isOne(bytes)
                    ? SimpleValues.decode(bytes)
                    : withClassLoader(() -> reader.execute(each -> read(each, bytes, check)));
        } catch (Throwable e) {
            rethrowIfFatal(e);
            ClassCastException cast = Failures.causeOf(e, ClassCastException.class);
            String reason = cast == null
                    ? Refusals.reasonOf(e)
                    : cast.getMessage() + "; if a field has changed, give it its earlier type again";
            throw new InvalidMessageException("cannot decode a message: " + reason, e);
        }
    }

    /** On JDK 25, the code that Fory generates asks the thread's class loader for a class that is not public. */
    private <T extends @Nullable Object> T withClassLoader(Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        try {
            thread.setContextClassLoader(classLoader);
        } catch (SecurityException e) { // a few threads of the JDK keep theirs
            return work.get();
        }
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    private static @Nullable Object read(Fory fory, byte[] bytes, BiConsumer<Class<?>, List<Descriptor>> check) {
        // after a read, Fory resets only the size of this list
        ObjectArray<TypeInfo> types = fory.getReadContext().getMetaReadContext().readTypeInfos;
        Arrays.fill(types.objects, null);
        Object value = fory.deserialize(bytes);
        for (Object each : types.objects) {
            if (each instanceof TypeInfo type && type.getTypeDef() != null) {
                check.accept(type.getType(), type.getTypeDef().getDescriptors(fory.getTypeResolver(), type.getType()));
            }
        }
        return value;
    }

    static void rethrowIfFatal(Throwable e) {
        if (e instanceof VirtualMachineError fatal && !(e instanceof StackOverflowError)) {
            throw fatal;
        }
    }
}
