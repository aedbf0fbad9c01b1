package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.internal.bridge.TenantNames;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the record of an entity says about its tenant.
 *
 * @param tenant as in the header of a message
 * @param plain the name of the entity without the tenant
 */
public record OwnerNote(String tenant, String plain) {

    /** Reads the note in the record with this name. */
    public static OwnerNote in(String name, String text) {
        int end = text.indexOf(' ');
        return end < 0
                ? new OwnerNote(text, TenantNames.plainOf(name))
                : new OwnerNote(text.substring(0, end), text.substring(end + 1));
    }

    /** The note that a durable message gives the entity that it creates; null if it has no tenant. */
    public static @Nullable OwnerNote of(String receiver, Map<String, String> headers, Tenants tenants) {
        String tenant = tenants.in(headers);
        return tenant == null
                ? null
                : new OwnerNote(tenant, headers.getOrDefault(MessageContent.RECEIVER, TenantNames.plainOf(receiver)));
    }

    /** The text for the record with this name. Only a shortened one needs the plain name. */
    public String textFor(String name) {
        return TenantNames.isShortened(name) ? tenant + " " + plain : tenant;
    }
}
