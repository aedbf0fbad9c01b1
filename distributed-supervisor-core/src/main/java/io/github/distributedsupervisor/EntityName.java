package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts between the id of an entity and the name of its child, which is {@code type:id}. Characters that a name
 * cannot have are written as {@code ~} and two hexadecimal digits for each of their bytes in UTF-8, as in {@code
 * room:living~20room}. If that is too long, the whole id follows {@code ~~} in Base64. Each id has exactly one name.
 *
 * <p>Any text of 1 to 128 bytes in UTF-8 is an id, if the type has at most 26 characters. Ids are compared exactly,
 * including case and spaces.
 *
 * <p>Operations, logs and spans show the {@linkplain #readable id as it was written}, as in {@code room:living room}.
 * Methods that look a child up {@linkplain #stored take either form}.
 *
 * <p>In an application with tenants, {@code cart:42} means the cart of the current tenant. Operators and listeners see it with
 * {@linkplain #ofTenant its tenant}, as {@code cart:~(acme)42}.
 */
public final class EntityName {

    private static final String PACKED = "~~";

    /** What a reader could not see, or could take for another id. */
    private static final Pattern MISLEADING = Pattern.compile("\\p{C}|[\\p{Z}&&[^ ]]| $| {2}|~~|~[0-9A-F]{2}|^~\\(");

    private EntityName() {}

    /**
     * The name of an entity's child.
     *
     * @param type the type of the child
     * @param id any text. 1 to 128 bytes in UTF-8 always fit, if the type has at most 26 characters
     * @return the name
     * @throws InvalidNameException when the id is empty or too long, or contains half of a surrogate pair
     */
    public static String of(String type, String id) {
        if (type.isEmpty() || type.indexOf(':') >= 0 || !ChildName.isPlain(type)) {
            throw new IllegalArgumentException(
                    "invalid entity type '" + ChildName.excerpt(type) + "': use the characters A-Z a-z 0-9 . _ @ -");
        }
        int room = ChildName.LONGEST - type.length() - 1;
        boolean plain = ChildName.isPlain(Objects.requireNonNull(id, "id"));
        if (id.isEmpty()
                || id.length() > room
                || !(plain || StandardCharsets.UTF_8.newEncoder().canEncode(id))) {
            throw invalid(type, id, room);
        }
        String written = plain ? id : escaped(id);
        if (written.length() > room) {
            written = PACKED
                    + Base64.getUrlEncoder().withoutPadding().encodeToString(id.getBytes(StandardCharsets.UTF_8));
        }
        if (written.length() > room) {
            throw invalid(type, id, room);
        }
        return type + ":" + written;
    }

    /**
     * The name under which an operator reaches a tenant's entity, such as {@code cart:~(acme)42}.
     *
     * @param tenant the tenant's id as a text
     * @param name the type and the id, in either form
     * @return the name
     * @throws InvalidNameException when that is no name of an entity, or has a tenant already
     * @since 0.8.0
     */
    public static String ofTenant(String tenant, String name) {
        String plain = stored(name);
        if (plain.indexOf(':') < 1 || TenantNames.hasTenant(plain)) {
            throw new InvalidNameException("'" + ChildName.excerpt(name)
                    + "' cannot get a tenant: give only the type and the id of an entity, as in 'cart:42'");
        }
        return TenantNames.of(Objects.requireNonNull(tenant, "tenant"), plain);
    }

    /**
     * The tenant in a name that an operation or an event has given.
     *
     * @param name a name in either form
     * @return its id as a text, or a hash for one with more than 40 characters; empty if the name has no tenant
     * @since 0.8.0
     */
    public static Optional<String> tenantOf(String name) {
        return Optional.ofNullable(TenantNames.tenantIn(name));
    }

    /**
     * Compares a name with the {@linkplain SupervisorListener#namePrefix prefix} of a listener.
     *
     * @param name a stored name
     * @param prefix a text with or without the tenant, and with the id escaped or as it was written
     * @return whether the name begins with it
     * @since 0.8.0
     */
    public static boolean startsWith(String name, String prefix) {
        if (name.startsWith(prefix) || readable(name).startsWith(prefix)) {
            return true;
        }
        if (!TenantNames.hasTenant(name)) {
            return false;
        }
        String plain = name.substring(0, name.indexOf(':') + 1) + name.substring(name.indexOf(')') + 1);
        // the id of a shortened name cannot be made readable
        return startsWith(plain, prefix) || plain.startsWith(escaped(prefix));
    }

    private static InvalidNameException invalid(String type, String id, int room) {
        return new InvalidNameException("invalid id '" + ChildName.excerpt(id) + "' for the type '" + type
                + "': use a text of 1 to " + (room - PACKED.length()) * 3 / 4 + " bytes in UTF-8");
    }

    /**
     * Writes a part of an id as it appears in stored names.
     *
     * @param text any text
     * @return the text with each character escaped that a name cannot have
     */
    public static String escaped(String text) {
        StringBuilder written = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (ChildName.isPlain((char) each)) {
                written.append((char) each);
            } else {
                written.append('~').append(HexFormat.of().withUpperCase().toHexDigits(each));
            }
        }
        return written.toString();
    }

    /**
     * The id in the name of a child.
     *
     * @param name a name in either form
     * @return the id as it was given to {@link #of}, without a tenant; the whole name if it has no colon
     */
    public static String idOf(String name) {
        String plain = TenantNames.plainOf(name);
        return plain.indexOf('~') >= 0 && isOfId(plain) ? decoded(plain) : plain.substring(plain.indexOf(':') + 1);
    }

    private static String decoded(String name) {
        String written = name.substring(name.indexOf(':') + 1);
        return written.startsWith(PACKED)
                ? new String(Base64.getUrlDecoder().decode(written.substring(PACKED.length())), StandardCharsets.UTF_8)
                : URLDecoder.decode(written.replace('~', '%'), StandardCharsets.UTF_8);
    }

    /**
     * Returns a name with its id as it was written, such as {@code subscription:acme/17}. An id stays escaped if it has
     * invisible characters or looks like an escaped one, so different children never get the same text.
     *
     * @param name a name in either form
     * @return a text that {@link #stored} turns back into the name
     * @since 0.7.0
     */
    public static String readable(String name) {
        if (name.indexOf('~') < 0 || TenantNames.isShortened(name)) {
            return name;
        }
        String id = idOf(name);
        int beforeId =
                Math.max(name.indexOf(':') + 1, TenantNames.prefixIn(name).length());
        return MISLEADING.matcher(id).find() ? name : name.substring(0, beforeId) + id;
    }

    /**
     * Returns the name under which a child is stored. A text that is a valid name stays as it is, so use {@link #of} for
     * an id that may itself look escaped, such as {@code a~20b}.
     *
     * @param name a valid name, or a type and any id with a colon between them
     * @return the name
     * @throws InvalidNameException when the text is neither
     * @since 0.7.0
     */
    public static String stored(String name) {
        if (ChildName.isName(Objects.requireNonNull(name, "name"))) {
            return name;
        }
        int colon = name.indexOf(':');
        String ofTenant = TenantNames.prefixIn(name);
        if (!ofTenant.isEmpty()) {
            String plain = TenantNames.plainOf(name);
            return TenantNames.joined(
                    ofTenant,
                    isValidWithoutTenant(plain) ? plain : of(name.substring(0, colon), plain.substring(colon + 1)));
        }
        return colon > 0 && ChildName.isPlain(name.substring(0, colon))
                ? of(name.substring(0, colon), name.substring(colon + 1))
                : ChildName.check(name);
    }

    /** No other spelling is valid, or an id would have two children. */
    static boolean isCanonical(String name) {
        return TenantNames.isShortened(name) || isValidWithoutTenant(TenantNames.plainOf(name));
    }

    private static boolean isValidWithoutTenant(String name) {
        return (ChildName.isPlain(name) && name.length() <= ChildName.LONGEST) || isOfId(name);
    }

    /** Whether {@link #of} returns this name for some id. */
    private static boolean isOfId(String name) {
        int colon = name.indexOf(':');
        try {
            return colon > 0 && of(name.substring(0, colon), decoded(name)).equals(name);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
