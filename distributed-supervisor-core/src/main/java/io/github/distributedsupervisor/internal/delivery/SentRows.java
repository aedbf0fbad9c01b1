package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.CurrentEvent;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.Portions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a child has left in the table of messages, as a purge sees it. Its events go with it. Its messages to other
 * children may carry work that must not be lost, such as a transfer, so the purge waits for them or names them. The same
 * holds for events whose publisher is unknown. The message or event that the calling thread is handling is left alone.
 * The purge waits for the copies of that event, because other listeners must hear of what has caused it.
 */
public final class SentRows {

    private static final int AT_ONCE = 500;
    private static final int MOST_NAMED = 10;

    private final MessageTable table;
    private final ChildTypes types;
    private final TenantScope scope;
    private final String plain;
    private final String child;
    private final List<StoredMessage> events = new ArrayList<>();
    private final List<StoredMessage> messages = new ArrayList<>();
    private final List<StoredMessage> unknown = new ArrayList<>();

    /** The events of the child that this thread is handling. */
    private final List<StoredMessage> ownEvents = new ArrayList<>();

    /** The listener whose event this thread is handling, if that has no publisher. */
    private @Nullable String ownListener;

    /** Reads the table. Blocks. */
    public SentRows(MessageTable table, TenantScope scope, String child, String plain) {
        this.table = table;
        this.scope = scope;
        this.types = scope.types();
        this.plain = plain;
        this.child = child;
        read(child, row -> true);
        if (!plain.equals(child)) { // it may have sent them before its name had a tenant
            read(plain, this::isFromPlainName);
        }
        // each old event of a listener that purges would otherwise wait for the others
        unknown.removeIf(row -> row.receiver().equals(ownListener));
        events.stream().filter(this::isCopyOfOwnEvent).forEach(messages::add);
        events.removeIf(this::isCopyOfOwnEvent);
    }

    private boolean isFromPlainName(StoredMessage row) {
        String tenant = scope.tenants().in(Objects.requireNonNullElse(MessageContent.headersOf(row), Map.of()));
        String text = tenant == null ? null : scope.tenants().findText(tenant);
        return (text == null || TenantNames.isOf(text, child))
                && Stream.of(MessageContent.PUBLISHER, MessageContent.SENDER)
                        .anyMatch(header -> plain.equals(MessageContent.origin(row, header)));
    }

    private void read(String origin, Predicate<StoredMessage> counts) {
        List<StoredMessage> read;
        long after = 0;
        do {
            long from = after;
            read = DefaultMessages.ask(() -> table.hasAny()
                    ? table.search(
                            MessageContent.bytesOf(origin),
                            MessageContent.bytesOf(MessageContent.PUBLISHER),
                            from,
                            AT_ONCE)
                    : List.of());
            for (StoredMessage row : read) {
                if (counts.test(row)) {
                    sort(row, origin);
                }
                after = row.id();
            }
        } while (read.size() == AT_ONCE);
    }

    /** Reads the table again. Further rows are not in the way, because a running child or an old node may save them without end. */
    public SentRows again() {
        SentRows now = new SentRows(table, scope, child, plain);
        Set<Long> earlier = inTheWay().stream().map(StoredMessage::id).collect(Collectors.toSet());
        now.messages.removeIf(row -> !earlier.contains(row.id()));
        now.unknown.removeIf(row -> !earlier.contains(row.id()));
        return now;
    }

    private void sort(StoredMessage row, String origin) {
        if (row.receiver().equals(child) || CurrentChild.waiting().contains(row.receiver())) {
            return;
        }
        String publisher = MessageContent.origin(row, MessageContent.PUBLISHER);
        String sender = MessageContent.origin(row, MessageContent.SENDER);
        if (origin.equals(publisher) && isCurrentEvent(row)) {
            ownEvents.add(row);
        } else if (origin.equals(publisher)) {
            events.add(row);
        } else if (origin.equals(sender)) {
            messages.add(withoutContent(row));
        } else if (publisher == null && sender == null && mayBeEvent(row)) {
            unknown.add(withoutContent(row));
            ownListener = isCurrentEvent(row) ? row.receiver() : ownListener;
        }
    }

    private static StoredMessage withoutContent(StoredMessage row) {
        return new StoredMessage(row.id(), row.receiver(), row.dueSince(), new byte[0], row.failure());
    }

    private static boolean isCurrentEvent(StoredMessage row) {
        return CurrentEvent.ids().contains(MessageContent.keyOf(row));
    }

    private boolean isCopyOfOwnEvent(StoredMessage row) {
        return ownEvents.stream().anyMatch(ownEvent -> isCopyOf(ownEvent, row));
    }

    /** A publication saves the same bytes for each listener. Only the beginnings of large rows are compared. */
    private static boolean isCopyOf(StoredMessage ownEvent, StoredMessage row) {
        if (ownEvent.receiver().equals(row.receiver())) {
            return false;
        }
        try {
            byte[] own = MessageContent.of(ownEvent.content()).arguments();
            byte[] other = MessageContent.of(row.content()).arguments();
            int length = Math.min(own.length, other.length);
            return Arrays.equals(own, 0, length, other, 0, length);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private boolean mayBeEvent(StoredMessage row) {
        String type = MessageTable.typeOf(row.receiver());
        return row.receiver().equals(type + ":" + DurableListener.ID)
                && (!types.knows(type) || types.listenerOf(type) != null);
    }

    /** Returns whether there was an event. Blocks. */
    public boolean deleteEvents() {
        Portions.split(events.stream().map(StoredMessage::id).toList(), AT_ONCE)
                .forEach(ids -> DefaultMessages.ask(() -> table.deleteByIds(ids)));
        return !events.isEmpty();
    }

    /** The rows that must be delivered or discarded before the child is purged. */
    public List<StoredMessage> inTheWay() {
        return Stream.concat(messages.stream(), unknown.stream()).toList();
    }

    /** Whether all of those are due and have not failed. */
    public boolean goSoon(long now) {
        return inTheWay().stream().allMatch(row -> row.failure() == null && row.dueSince() <= now);
    }

    /** Names them with the remedy; null when there are none. */
    public @Nullable String obstacle() {
        if (inTheWay().isEmpty()) {
            return null;
        }
        return (messages.isEmpty()
                        ? "events still wait that an earlier release has saved without their publisher: "
                                + named(unknown)
                        : "messages that it has sent still wait: " + named(messages))
                + ". Let them be delivered, or delete them with messages().discard(id), and then purge it again";
    }

    public ChildUnavailableException refusal() {
        return new ChildUnavailableException(
                "child '" + EntityName.readable(child) + "' is not purged, because " + obstacle());
    }

    private static String named(List<StoredMessage> rows) {
        return rows.stream()
                        .limit(MOST_NAMED)
                        .map(row -> row.id() + " to '" + EntityName.readable(row.receiver()) + "'")
                        .collect(Collectors.joining(", "))
                + (rows.size() > MOST_NAMED ? " and " + (rows.size() - MOST_NAMED) + " more" : "");
    }
}
