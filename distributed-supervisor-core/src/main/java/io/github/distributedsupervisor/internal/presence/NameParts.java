package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.TenantNames;

/** Takes stored names apart. A <i>scope</i> is the part that names the tenant, such as {@code ~(acme)}, or empty. Pure functions. */
final class NameParts {

    private NameParts() {}

    /** What precedes the colon; the whole name if it has none. */
    static String kindOf(String name) {
        int colon = name.indexOf(':');
        return colon < 0 ? name : name.substring(0, colon);
    }

    static String scopeOf(String name) {
        String prefix = TenantNames.prefixIn(name);
        return prefix.isEmpty() ? "" : prefix.substring(prefix.indexOf(':') + 1);
    }

    static String scopeFor(String tenant) {
        return TenantNames.prefixOf("", tenant).substring(1);
    }

    static String inScope(String scope, String plain) {
        int id = plain.indexOf(':') + 1;
        return scope.isEmpty() ? plain : plain.substring(0, id) + scope + plain.substring(id);
    }

    /** The name without its tenant, and with its id as the application has written it. */
    static String textOf(String name) {
        return name.indexOf('~') < 0 ? name : kindOf(name) + ":" + EntityName.idOf(name);
    }

    /** Sorts the names of a scope by their texts, so that those with a prefix lie together. */
    static String keyOf(String name) {
        return key(scopeOf(name), textOf(name));
    }

    static String key(String scope, String text) {
        return scope + '\0' + text;
    }

    static String scopeInKey(String key) {
        return key.substring(0, key.indexOf('\0'));
    }

    /** Sorts behind all keys of a scope, and before those of the next. */
    static String behind(String scope) {
        return scope + '\1';
    }
}
