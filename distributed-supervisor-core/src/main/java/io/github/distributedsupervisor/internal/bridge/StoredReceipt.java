package io.github.distributedsupervisor.internal.bridge;

import java.util.UUID;

/**
 * The row of a receipt. Times are in epoch millis.
 *
 * @param key the hash of the request key
 * @param expiresAt grows with each change, so that a late write replaces no newer one
 * @param content the receipt as the child's record has it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredReceipt(UUID key, long expiresAt, byte[] content) {

    /** A request key of one child. */
    public record Key(String child, UUID hash) {}
}
