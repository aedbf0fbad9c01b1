package io.github.distributedsupervisor.internal.calls;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the exceptions that Spring answers with a status from 400 to 499. By reflection, because the core has no Spring. */
public final class ClientErrors {

    private static final String RESPONSE = "org.springframework.web.ErrorResponse";
    private static final String ANNOTATION = "org.springframework.web.bind.annotation.ResponseStatus";

    private ClientErrors() {}

    /** Runs user code. */
    public static boolean isOne(Throwable failure) {
        try {
            Class<?> response =
                    Class.forName(RESPONSE, false, failure.getClass().getClassLoader());
            Method status = response.getMethod("getStatusCode");
            Method is4xx = status.getReturnType().getMethod("is4xxClientError");
            if (response.isInstance(failure)) {
                return (boolean) is4xx.invoke(status.invoke(failure));
            }
            Annotation found = annotationOf(failure.getClass());
            return found != null
                    && ((boolean) is4xx.invoke(
                                    found.annotationType().getMethod("value").invoke(found))
                            || (boolean) is4xx.invoke(
                                    found.annotationType().getMethod("code").invoke(found)));
        } catch (ReflectiveOperationException e) {
            return false; // the application has no Spring Web
        }
    }

    /** Also as an annotation of an annotation. */
    private static @Nullable Annotation annotationOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredAnnotations()))
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.annotationType().getAnnotations())))
                .filter(each -> each.annotationType().getName().equals(ANNOTATION))
                .findFirst()
                .orElse(null);
    }
}
