package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.InvalidNameException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Puts a tenant into the name of an entity: the <i>plain</i> name {@code cart:42} becomes {@code cart:~(acme)42}. Pure functions,
 * whose results are stored.
 *
 * <p>No escaped id contains {@code ~(}, so no id can pose as a tenant, and all entities of one tenant and type share a prefix. A long
 * tenant is replaced by a hash. If the name still does not fit, it is <i>shortened</i>: a hash replaces its end, and the record and
 * each durable message have the plain name.
 */
public final class TenantNames {

    /** Follows the colon. */
    private static final String OPEN = "~(";

    private static final String SHORTENED = "~)";
    private static final String HASHED = "~~";
    private static final int LONGEST = 200;
    private static final int LONGEST_TENANT = 40;
    private static final int HASH_BYTES = 16;

    private static final Pattern PREFIX =
            Pattern.compile("[\\w.@-]++:~\\((~~[\\w-]{22}|(?:[\\w.:@-]|~[0-9A-F]{2}){1,40}+)\\)");

    private static final Pattern SHORTENED_ID = Pattern.compile("[\\w.:@~-]*~\\)[\\w-]{22}");

    private TenantNames() {}

    /** Begins the names of all tenants' entities of a type. */
    public static String prefixOf(String type) {
        return type + ":" + OPEN;
    }

    /** Begins the names of one tenant's entities of a type. */
    public static String prefixOf(String type, String tenant) {
        String written = EntityName.escaped(tenant);
        boolean fits = !written.isEmpty()
                && written.length() <= LONGEST_TENANT
                && StandardCharsets.UTF_8.newEncoder().canEncode(tenant);
        return prefixOf(type) + (fits ? written : HASHED + hashOf(tenant)) + ")";
    }

    /** Sorts behind the names with that prefix, and before the plain names that follow them. */
    public static String behindAll(String type) {
        return prefixOf(type) + "~~~";
    }

    /** The name of a tenant's entity with this stored plain name. */
    public static String of(String tenant, String plain) {
        return joined(prefixOf(MessageTable.typeOf(plain), tenant), plain);
    }

    /** The same for the tenant and the type of a prefix. */
    public static String joined(String prefix, String plain) {
        String id = plain.substring(plain.indexOf(':') + 1);
        if (prefix.length() + id.length() <= LONGEST) {
            return prefix + id;
        }
        String end = SHORTENED + hashOf(id);
        int room = LONGEST - prefix.length() - end.length();
        if (room < 0) {
            throw new InvalidNameException("the type of '" + plain + "' is too long for the name of a tenant's entity."
                    + " Give the class a type of at most 130 characters");
        }
        return prefix + id.substring(0, room) + end;
    }

    private static String hashOf(String text) {
        ByteBuffer characters = ByteBuffer.allocate(Character.BYTES * text.length());
        characters.asCharBuffer().put(text);
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(characters.array());
            return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(hash, HASH_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JVM has SHA-256", e);
        }
    }

    /** The type and the tenant with which a name begins, whatever follows. Empty for a plain name. */
    public static String prefixIn(String name) {
        if (!name.startsWith(OPEN, name.indexOf(':') + 1)) {
            return "";
        }
        Matcher prefix = PREFIX.matcher(name);
        return prefix.lookingAt() ? prefix.group() : "";
    }

    public static boolean hasTenant(String name) {
        return !prefixIn(name).isEmpty();
    }

    public static boolean isOf(String tenant, String name) {
        return name.startsWith(prefixOf(MessageTable.typeOf(name), tenant));
    }

    /** The text of the tenant in a name, or its hash if it is long. Null for a plain name. */
    public static @Nullable String tenantIn(String name) {
        String prefix = prefixIn(name);
        if (prefix.isEmpty()) {
            return null;
        }
        String written = prefix.substring(prefix.indexOf('(') + 1, prefix.length() - 1);
        return written.startsWith(HASHED)
                ? written
                : URLDecoder.decode(written.replace('~', '%'), StandardCharsets.UTF_8);
    }

    public static boolean isShortened(String name) {
        int id = prefixIn(name).length();
        return id > 0
                && name.length() == LONGEST
                && SHORTENED_ID.matcher(name).region(id, LONGEST).matches();
    }

    /** A name without its tenant. A shortened one stays as it is, because it lacks a part of its id. */
    public static String plainOf(String name) {
        String prefix = prefixIn(name);
        return prefix.isEmpty() || isShortened(name)
                ? name
                : name.substring(0, name.indexOf(':') + 1) + name.substring(prefix.length());
    }
}
