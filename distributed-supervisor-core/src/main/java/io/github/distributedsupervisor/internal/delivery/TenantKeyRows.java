package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a listener in an application with tenants. The table has them below zero, and this view shifts them to where the
 * cursors go. Events with plain keys, which an earlier release has saved, get their tenants' keys before any later one is read. Used
 * by one read at a time.
 */
final class TenantKeyRows implements KeyRows {

    private static final int REPLACED_AT_ONCE = 500;

    private final KeyRows rows;
    private final Scope scope;
    private final MessageTable table;
    private final Tenants tenants;

    /** Whether plain keys may be among the due events, although no sender uses them any more. */
    private volatile boolean mayHavePlainKeys = true;

    /** Whether keys have changed since events were last given out, so that a choice may rest on the old ones. */
    private volatile boolean hasReplaced;

    /** What {@link #shift} has returned for the last changes. */
    private volatile long watchedShift;

    TenantKeyRows(KeyRows rows, Scope scope, MessageTable table, Tenants tenants) {
        this.rows = rows;
        this.scope = scope;
        this.table = table;
        this.tenants = tenants;
    }

    /** The keys of a listener, with or without tenants. */
    static KeyRows of(ListenerParts parts) {
        KeyRows rows = parts.table().events().keys();
        Tenants tenants = parts.services().calls().contexts().tenants();
        return tenants.exist() ? new TenantKeyRows(rows, Scope.of(parts.listener()), parts.table(), tenants) : rows;
    }

    /** What is added to a key of this view in the table. */
    private long shift() {
        if (tenants.upgrade.isPending()) {
            return 0;
        }
        if (mayHavePlainKeys) {
            replacePlainKeys();
        }
        return Long.MIN_VALUE;
    }

    private static boolean isShown(long stored, long shift) {
        return (stored < NONE) == (shift < 0);
    }

    private static List<First> shown(List<First> stored, long shift) {
        return stored.stream()
                .filter(row -> isShown(row.key(), shift))
                .map(row -> new First(row.key() - shift, row.id(), row.hasFailed(), row.follows(), row.variant()))
                .toList();
    }

    @Override
    public Page after(Scope of, long key, int keys) {
        long shift = shift();
        Page page = rows.after(of, key + shift, keys);
        List<First> found = shown(page.rows(), shift);
        mayHavePlainKeys |= found.size() < page.rows().size(); // such as a delayed event that has become due
        return new Page(found, isShown(page.last(), shift) ? page.last() - shift : HIGHEST);
    }

    @Override
    public List<First> of(Scope of, List<Long> keys) {
        long shift = shift();
        return shown(rows.of(of, keys.stream().map(key -> key + shift).toList()), shift);
    }

    /** Any key may have changed when keys are replaced. */
    @Override
    public List<Change> changesAfter(String receiver, long id, int limit) {
        long shift = shift();
        List<Change> changes = new ArrayList<>();
        for (Change change : rows.changesAfter(receiver, id, limit)) {
            boolean isShown = change.key() != NONE && isShown(change.key(), shift);
            mayHavePlainKeys |= !isShown;
            changes.add(new Change(change.id(), isShown ? change.key() - shift : NONE, change.isNote()));
        }
        boolean hasShifted = shift != watchedShift;
        watchedShift = shift;
        return hasShifted || hasReplaced ? KeyRows.super.changesAfter(receiver, id, limit) : changes;
    }

    @Override
    public List<Long> newest(String receiver, int limit) {
        long shift = shift();
        return rows.newest(receiver, limit).stream()
                .filter(key -> isShown(key, shift))
                .map(key -> key - shift)
                .toList();
    }

    /** An earlier event with a plain key has committed by the time that a later one was chosen. The choice is then made again. */
    @Override
    public List<StoredMessage> withIds(String receiver, List<Long> ids) {
        if (!tenants.upgrade.isPendingNow() && (mayHavePlainKeys || tenants.upgrade.isRecent())) {
            replacePlainKeys();
        }
        boolean outdated = hasReplaced;
        hasReplaced = false;
        return outdated ? List.of() : rows.withIds(receiver, ids);
    }

    private void replacePlainKeys() {
        for (String receiver : Stream.concat(Stream.of(scope.receiver()), scope.formerReceivers().stream())
                .toList()) {
            for (List<Keyed> some = rows.withPlainKeys(receiver, REPLACED_AT_ONCE);
                    !some.isEmpty();
                    some = rows.withPlainKeys(receiver, REPLACED_AT_ONCE)) {
                hasReplaced = true;
                rows.replaceKeys(some.stream()
                        .collect(Collectors.toMap(
                                each -> each.event().id(),
                                each -> KeyRows.ofTenant(each.key(), tenantOf(each.event(), table, tenants)))));
            }
        }
        mayHavePlainKeys = false;
    }

    /** An event whose tenant cannot be read fails in its attempt, and must not hold up the others here. */
    static @Nullable String tenantOf(StoredMessage event, MessageTable table, Tenants tenants) {
        Map<String, String> headers = MessageContent.headersOf(event);
        if (headers == null) {
            headers = table.complete(event).map(MessageContent::headersOf).orElse(Map.of());
        }
        String tenant = tenants.in(headers);
        try {
            return tenant == null ? null : tenants.findText(tenant);
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** The ids that it makes keys of are plain keys. */
    @Override
    public boolean adopt(String receiver) {
        boolean any = rows.adopt(receiver);
        mayHavePlainKeys |= any;
        return any;
    }

    @Override
    public List<Keyed> withPlainKeys(String receiver, int limit) {
        return rows.withPlainKeys(receiver, limit);
    }

    @Override
    public void replaceKeys(Map<Long, Long> keys) {
        rows.replaceKeys(keys);
    }

    @Override
    public List<Failed> failed(String receiver, long key, long after, int limit) {
        return rows.failed(receiver, key, after, limit);
    }

    @Override
    public int behind(String receiver, long id, int limit) {
        return rows.behind(receiver, id, limit);
    }
}
