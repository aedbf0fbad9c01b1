package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildSpec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Encodes the name at which a page of children ended. Users pass the text back to get the next page. It is encoded, so
 * that they do not rely on its content.
 */
public final class Cursor {

    private Cursor() {}

    public static String at(String name) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    }

    public static String nameOf(String cursor) {
        try {
            return ChildSpec.checkName(new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'after' is not valid; use the value of ChildPage.after()", e);
        }
    }
}
