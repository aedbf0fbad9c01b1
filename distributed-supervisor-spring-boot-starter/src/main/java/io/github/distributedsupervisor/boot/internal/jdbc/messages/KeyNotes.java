package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.StoreConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Leaves the {@linkplain KeyRows#changesAfter notes} that tell a listener on any node to read a key again. They are rows of an owner that
 * no other statement and no earlier release reads. A note that fails only delays its key, so it fails no change. Any thread.
 */
final class KeyNotes {

    private static final Logger LOGGER = LogText.logger(KeyNotes.class);

    /** One note for all keys of a listener replaces more. */
    private static final int MOST_KEYS = 100;

    private static final int DELETED_AT_ONCE = 5_000;

    /** No supervisor can have this name. */
    final Owner owner;

    private final Statements statements;
    private final String table;
    private final IndexHints hints;

    /** The listeners whose events have committed late. */
    private final Set<String> late = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Need need;

    /** When the oldest note of this node expires, in epoch millis; 0 if it has none. Guarded by this object. */
    private long expiresAt;

    private long lastExpiresAt;

    private record Need(boolean exists, long askedNanos) {}

    private record Note(String receiver, long key) {}

    KeyNotes(Statements statements, String table, Owner ofEvents, IndexHints hints) {
        this.statements = statements;
        this.table = table;
        this.hints = hints;
        this.owner = new Owner(ofEvents.cluster(), "~keys " + ofEvents.supervisor());
    }

    /** Returns what is to run after the commit of an event with a key. That does not block. */
    Runnable afterCommit(String receiver, Runnable hint) {
        long began = System.nanoTime();
        return () -> {
            if (StoreConnections.millisSince(began) > KeyRows.LATE_MILLIS) {
                late.add(receiver);
            }
            hint.run();
        };
    }

    /** Runs a change that removes these rows, or makes them due. It returns how many it has changed. */
    int around(List<Long> ids, IntSupplier change) {
        List<Note> notes = notesFor(ids);
        int changed = change.getAsInt();
        if (changed > 0) {
            save(notes);
        }
        return changed;
    }

    /** These rows have become due. */
    void released(List<Long> ids) {
        save(notesFor(ids));
    }

    private List<Note> notesFor(List<Long> ids) {
        if (ids.isEmpty() || !areNeeded()) {
            return List.of();
        }
        Sql these = statements.transactions().hasId(ids);
        Map<String, List<Note>> byReceiver = reads()
                .query(
                        "SELECT DISTINCT receiver, event_key FROM " + table + " WHERE " + these.text(),
                        (row, number) -> new Note(row.getString(1), row.getLong(2)),
                        these.values())
                .stream()
                .filter(note -> note.key() != KeyRows.NONE)
                .collect(Collectors.groupingBy(Note::receiver));
        List<Note> notes = new ArrayList<>();
        byReceiver.forEach((receiver, own) ->
                notes.addAll(own.size() > MOST_KEYS ? List.of(new Note(receiver, KeyRows.NONE)) : own));
        return notes;
    }

    /** Only a listener with many failed events reads notes. */
    private boolean areNeeded() {
        Need known = need;
        if (known != null && StoreConnections.millisSince(known.askedNanos()) < KeyRows.LATE_MILLIS) {
            return known.exists();
        }
        long asked = System.nanoTime();
        String some = statements.dialect() == Dialect.MYSQL ? " AND failure IS NOT NULL" : " ORDER BY event_key";
        int failed = hints.run(() -> reads().query(
                        "SELECT id FROM " + hints.tableWith(IndexHints.FAILED).orElse(table)
                                + " WHERE retry_at > 0 AND event_key IS NOT NULL" + some
                                + statements.dialect().limit(KeyRows.MANY_FAILED),
                        (row, number) -> true)
                .size());
        need = new Need(failed == KeyRows.MANY_FAILED, asked);
        return failed == KeyRows.MANY_FAILED;
    }

    private void save(List<Note> notes) {
        if (notes.isEmpty()) {
            return;
        }
        long now = System.currentTimeMillis();
        synchronized (this) {
            lastExpiresAt = now + KeyRows.NOTE_MILLIS;
            expiresAt = expiresAt == 0 ? lastExpiresAt : expiresAt;
        }
        try {
            writes().change(
                            "INSERT INTO " + table + MessageInserts.INSERTED.replace(")", ", event_key)") + " VALUES "
                                    + Sql.repeated("(?, ?, ?, 0, ?, ?, ?)", notes.size()),
                            notes.stream()
                                    .map(note -> List.of(owner.key(), note.receiver(), now, new byte[0], note.key()))
                                    .toList());
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot tell listeners of changed keys. The next sweep tries again", e);
            notes.forEach(note -> late.add(note.receiver()));
        }
    }

    /** See {@code MessageTable.updateNotes}. Also deletes the expired notes of other nodes, which may have died. */
    void update() {
        List<String> receivers = List.copyOf(late);
        if (!receivers.isEmpty()) {
            boolean needed = areNeeded();
            receivers.forEach(late::remove);
            save(
                    needed
                            ? receivers.stream()
                                    .map(each -> new Note(each, KeyRows.NONE))
                                    .toList()
                            : List.of());
        }
        long now = System.currentTimeMillis();
        if (takeExpiry(now)) {
            deleteUpTo(now - KeyRows.NOTE_MILLIS);
        }
    }

    private synchronized boolean takeExpiry(long now) {
        boolean isDue = expiresAt != 0 && expiresAt <= now;
        if (isDue) {
            expiresAt = lastExpiresAt > now ? lastExpiresAt : 0;
        }
        return isDue;
    }

    private void deleteUpTo(long savedAt) {
        TransactionDialect forms = statements.transactions();
        List<Long> ids;
        do {
            ids = hints.run(() -> reads().query(
                            "SELECT id FROM " + hints.tableWith(IndexHints.DUE).orElse(table) + DueMessages.DUE
                                    + " AND due_since <= ?"
                                    + statements.dialect().limit(DELETED_AT_ONCE),
                            (row, number) -> row.getLong(1),
                            owner.key(),
                            savedAt));
            if (!ids.isEmpty()) {
                writes().change(Sql.of(forms.deleteByIds(table) + forms.whereAnyMessage())
                        .and(forms.hasId(ids)));
            }
        } while (ids.size() == DELETED_AT_ONCE);
    }

    private Statements.Runner reads() {
        return statements.of(ConnectionPurpose.BACKGROUND_READ);
    }

    private Statements.Runner writes() {
        return statements.of(ConnectionPurpose.BACKGROUND_WRITE);
    }
}
