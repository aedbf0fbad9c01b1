package io.github.distributedsupervisor.internal.calls.content;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the exceptions that Spring answers with a status from 400 to 499. By reflection, because the core has no Spring. */
public final class ClientErrors {

    private static final String RESPONSE = "org.springframework.web.ErrorResponse";
    private static final String ANNOTATION = "org.springframework.web.bind.annotation.ResponseStatus";

    private ClientErrors() {}

    /** Runs user code. */
    public static boolean isOne(Throwable failure) {
        Optional<Class<?>> response = typesOf(failure.getClass())
                .filter(type -> type.getName().equals(RESPONSE))
                .findFirst();
        if (response.isPresent()) {
            return is4xx(response.get(), "getStatusCode", failure);
        }
        Annotation found = annotationOf(failure.getClass());
        return found != null && Stream.of("value", "code").anyMatch(name -> is4xx(found.annotationType(), name, found));
    }

    private static boolean is4xx(Class<?> type, String getter, Object owner) {
        try {
            Method status = type.getMethod(getter);
            Object code = status.invoke(owner);
            return code != null
                    && (boolean)
                            status.getReturnType().getMethod("is4xxClientError").invoke(code);
        } catch (ReflectiveOperationException e) {
            return false; // without a status, it is a crash
        }
    }

    private static Stream<Class<?>> typesOf(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()));
        return Stream.concat(Stream.of(type), parents.flatMap(ClientErrors::typesOf));
    }

    /** Also as an annotation of an annotation. */
    private static @Nullable Annotation annotationOf(Class<?> type) {
        return typesOf(type)
                .flatMap(each -> Stream.of(each.getDeclaredAnnotations()))
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.annotationType().getAnnotations())))
                .filter(each -> each.annotationType().getName().equals(ANNOTATION))
                .findFirst()
                .orElse(null);
    }
}
