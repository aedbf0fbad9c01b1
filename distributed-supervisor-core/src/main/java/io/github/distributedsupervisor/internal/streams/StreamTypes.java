package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.Unconfirmed;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.ReturnTypes;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.spi.StreamType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Knows which return types are streams, and which methods of a class return one. */
public final class StreamTypes {

    private static final List<StreamType> ALL = Stream.concat(
                    Stream.of(new OfJdk()),
                    ServiceLoader.load(StreamType.class, StreamTypes.class.getClassLoader()).stream()
                            .map(ServiceLoader.Provider::get))
            .toList();

    private static final ClassValue<Map<String, StreamMethod>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, StreamMethod> computeValue(Class<?> type) {
            return methodsOf(type);
        }
    };

    record StreamMethod(String signature, StreamType type, boolean unconfirmed) {}

    private StreamTypes() {}

    /** Null for a type that is no stream. */
    public static @Nullable StreamType forType(Class<?> returnType) {
        return ALL.stream()
                .filter(each -> each.supports(returnType))
                .findFirst()
                .orElse(null);
    }

    static StreamMethod methodOf(Class<?> type, Object call) {
        Object signature = call instanceof Object[] parts && parts.length > 0 ? parts[0] : "";
        StreamMethod method = METHODS.get(type).get(signature);
        if (method == null) {
            throw new UncallableException(
                    type.getName() + " has no method " + signature
                            + " that returns a stream; let the class implement the"
                            + " interface by which you call it, on all nodes",
                    null);
        }
        return method;
    }

    private static Map<String, StreamMethod> methodsOf(Class<?> type) {
        List<Method> declared = withSupertypes(type)
                .flatMap(each -> Stream.of(each.getMethods()))
                .distinct()
                .toList();
        Set<String> unconfirmed = declared.stream()
                .filter(method -> method.isAnnotationPresent(Unconfirmed.class))
                .map(ChildMethods::signatureOf)
                .collect(Collectors.toSet());
        ReturnTypes returnTypes = new ReturnTypes(type);
        Map<String, StreamMethod> methods = new HashMap<>();
        for (Method method : declared) {
            StreamType stream = forType(returnTypes.of(method));
            if (stream != null) {
                String signature = ChildMethods.signatureOf(method);
                methods.put(signature, new StreamMethod(signature, stream, unconfirmed.contains(signature)));
            }
        }
        return methods;
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(StreamTypes::withSupertypes));
    }

    private static final class OfJdk implements StreamType {
        @Override
        public boolean supports(Class<?> returnType) {
            return returnType == Flow.Publisher.class;
        }

        @Override
        public Object of(Flow.Publisher<Object> stream) {
            return stream;
        }

        @Override
        public Flow.Publisher<?> toPublisher(Object source) {
            return (Flow.Publisher<?>) source;
        }
    }
}
