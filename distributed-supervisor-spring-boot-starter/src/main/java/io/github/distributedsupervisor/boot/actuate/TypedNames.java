package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.EntityName;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads what an operator has typed. The id of an entity may be written as it is, or escaped as in its name. */
final class TypedNames {

    private TypedNames() {}

    static boolean isName(String text) {
        try {
            ChildSpec.checkName(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the text itself if it is a name, or can be none. */
    static String nameOf(String text) {
        int colon = text.indexOf(':');
        try {
            return colon < 0 || isName(text)
                    ? text
                    : EntityName.of(text.substring(0, colon), text.substring(colon + 1));
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /** A part of a name to search for. */
    static String partOf(@Nullable String text) {
        return text == null
                ? ""
                : Stream.of(text.split("~", -1)).map(EntityName::escaped).collect(Collectors.joining("~"));
    }
}
