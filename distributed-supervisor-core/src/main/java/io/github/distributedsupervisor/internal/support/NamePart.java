package io.github.distributedsupervisor.internal.support;

import java.util.Locale;

/** The search for a part of a name. */
public final class NamePart {

    private NamePart() {}

    /** Whether a name contains a text, in upper or lower case. */
    public static boolean isIn(String name, String part) {
        return part.isEmpty() || name.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }
}
