package io.github.distributedsupervisor.internal.codec;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * The values of Spring and Jackson that events and durable messages can contain without a setting. A state cannot,
 * because it outlives many versions of their private fields.
 */
final class WebValues {

    private static final String HTTP_METHOD = "org.springframework.http.HttpMethod";

    private static final Set<String> OF_SPRING = Set.of(
            HTTP_METHOD,
            "org.springframework.http.DefaultHttpStatusCode",
            "org.springframework.http.HttpStatus",
            "org.springframework.http.HttpStatusCode",
            "org.springframework.http.MediaType",
            "org.springframework.util.LinkedCaseInsensitiveMap",
            "org.springframework.util.LinkedCaseInsensitiveMap$1",
            "org.springframework.util.MimeType");

    /** Leaves out {@code POJONode}, whose {@code toString} calls the getters of any object. */
    private static final Pattern OF_JACKSON = Pattern.compile("(com\\.fasterxml|tools)\\.jackson\\.databind\\."
            + "(JsonNode|node\\.((?!POJO)\\w+Node|JsonNodeFactory|NodeSerialization))");

    private WebValues() {}

    static boolean includes(String className) {
        return OF_SPRING.contains(className) || OF_JACKSON.matcher(className).matches();
    }

    /** Returns the constant for a copy of an {@code HttpMethod}, which programs compare like the enum that it was. */
    static Object resolved(Object copy) {
        if (!copy.getClass().getName().equals(HTTP_METHOD)) {
            return copy;
        }
        try {
            return copy.getClass().getMethod("valueOf", String.class).invoke(null, copy.toString());
        } catch (ReflectiveOperationException e) {
            throw new Unfit("an HttpMethod has no valid name", e, false);
        }
    }
}
