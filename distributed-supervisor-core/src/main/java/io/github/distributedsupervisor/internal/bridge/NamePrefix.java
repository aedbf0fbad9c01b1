package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.EntityName;

/** Compares the name of a child with the prefix that a listener has asked for. */
public final class NamePrefix {

    private NamePrefix() {}

    /** Whether a stored name begins with a text, with or without its tenant, and with its id escaped or as it was written. */
    public static boolean matches(String name, String prefix) {
        if (name.startsWith(prefix) || EntityName.readable(name).startsWith(prefix)) {
            return true;
        }
        if (EntityName.tenantOf(name).isEmpty()) {
            return false;
        }
        String plain = name.substring(0, name.indexOf(':') + 1) + name.substring(name.indexOf(')') + 1);
        // the id of a shortened name cannot be made readable
        return matches(plain, prefix) || plain.startsWith(EntityName.escaped(prefix));
    }
}
