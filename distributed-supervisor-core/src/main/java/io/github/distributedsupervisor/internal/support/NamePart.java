package io.github.distributedsupervisor.internal.support;

import java.util.Locale;

/** The parts of a name. */
public final class NamePart {

    private NamePart() {}

    /** The type in a name such as {@code cart:42}; empty if it has no colon. */
    public static String typeOf(String name) {
        return name.substring(0, Math.max(0, name.indexOf(':')));
    }

    /** Whether a name contains a text, in upper or lower case. */
    public static boolean isIn(String name, String part) {
        return part.isEmpty() || name.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }
}
