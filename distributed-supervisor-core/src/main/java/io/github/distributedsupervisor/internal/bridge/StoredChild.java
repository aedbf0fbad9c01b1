package io.github.distributedsupervisor.internal.bridge;

import java.util.List;

/**
 * The row of a child. The supervisor itself reads only {@code content}. With the other
 * fields, statements can compare records and people can read them.
 *
 * @param name the name of the child
 * @param type its type
 * @param phase the state of its life cycle, such as {@code RUNNING}
 * @param removed whether the child was removed; its record is then kept for some time as a tombstone
 * @param incarnation increases with each start of a child with this name
 * @param revision increases with each change within an incarnation
 * @param content the record, in a format that later versions of the library read
 * @param receipts those in the record that may have no row yet. Whoever writes this row writes theirs too
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredChild(
        String name,
        String type,
        String phase,
        boolean removed,
        long incarnation,
        long revision,
        byte[] content,
        List<StoredReceipt> receipts) {

    public StoredChild(
            String name, String type, String phase, boolean removed, long incarnation, long revision, byte[] content) {
        this(name, type, phase, removed, incarnation, revision, content, List.of());
    }

    public StoredChild withReceipts(List<StoredReceipt> some) {
        return new StoredChild(name, type, phase, removed, incarnation, revision, content, some);
    }

    public StoredChild withoutReceipts() {
        return new StoredChild(name, type, phase, removed, incarnation, revision, content);
    }
}
