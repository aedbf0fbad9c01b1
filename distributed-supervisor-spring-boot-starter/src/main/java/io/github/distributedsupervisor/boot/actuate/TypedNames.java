package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.EntityName;
import org.jspecify.annotations.Nullable;

/** Reads what an operator has typed. The id of an entity may be written as it is, or escaped as in its stored name. */
final class TypedNames {

    private TypedNames() {}

    static boolean isName(String text) {
        try {
            return !EntityName.stored(text).isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the name that a path gives, or the type in a path together with the parameter {@code id}. */
    static String nameOf(String inPath, @Nullable String id) {
        try {
            return id == null ? inPath : EntityName.readable(EntityName.of(inPath, id));
        } catch (IllegalArgumentException e) {
            throw SupervisorEndpoint.invalid(e);
        }
    }
}
