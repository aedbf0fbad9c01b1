package io.github.distributedsupervisor.internal.turn.transactions;

import java.util.UUID;

/**
 * The row of a receipt. Times are in epoch millis.
 *
 * @param key the hash of the request key
 * @param expiresAt grows with each change, so that a late write replaces no newer one
 * @param recentUntil until when a node of 0.6.0 must find the receipt in the child's record
 * @param content the receipt as that record has it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredReceipt(UUID key, long expiresAt, long recentUntil, byte[] content) {}
