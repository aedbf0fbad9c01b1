package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Hides the events of a purged child and of its linked children in a ring, also those that a node writes later. Earlier releases skip it, like an event of
 * an unknown kind.
 *
 * @param child the hash of its name
 * @param incarnation the highest one that it can have had. A later child with that name has higher ones
 */
record PurgeMark(UUID child, long incarnation) {

    /** The version of an event, and a kind that no event has. */
    private static final short HEAD = 0x01FF;

    private static final int BYTES = Short.BYTES + 3 * Long.BYTES;

    static PurgeMark of(String child, long incarnation) {
        return new PurgeMark(hashOf(child), incarnation);
    }

    private static UUID hashOf(String child) {
        return UUID.nameUUIDFromBytes(child.getBytes(StandardCharsets.UTF_8));
    }

    @SuppressWarnings("ByteBufferBackingArray") // the buffer is a whole array
    byte[] toBytes() {
        return ByteBuffer.allocate(BYTES)
                .putShort(HEAD)
                .putLong(child.getMostSignificantBits())
                .putLong(child.getLeastSignificantBits())
                .putLong(incarnation)
                .array();
    }

    private static @Nullable PurgeMark in(byte[] item) {
        ByteBuffer in = ByteBuffer.wrap(item);
        return item.length == BYTES && in.getShort() == HEAD
                ? new PurgeMark(new UUID(in.getLong(), in.getLong()), in.getLong())
                : null;
    }

    /** Tells whether one of the marks among these items hides an event. */
    static Predicate<HistoryEvent> hiddenBy(List<byte[]> items) {
        Map<UUID, Long> highest = new HashMap<>();
        for (byte[] item : items) {
            PurgeMark mark = in(item);
            if (mark != null) {
                highest.merge(mark.child, mark.incarnation, Math::max);
            }
        }
        return event -> {
            String child = event.child();
            return child != null
                    && !highest.isEmpty()
                    && LinkedNames.recordsOf(child).stream()
                            .anyMatch(name -> event.incarnation() <= highest.getOrDefault(hashOf(name), -1L));
        };
    }

    static List<HistoryEvent> visibleEvents(List<byte[]> items) {
        Predicate<HistoryEvent> hidden = hiddenBy(items);
        List<HistoryEvent> events = new ArrayList<>();
        for (byte[] item : items) {
            HistoryEvent event = EventFormat.fromBytes(item);
            if (event != null && !hidden.test(event)) {
                events.add(event);
            }
        }
        return events;
    }

    /** The bytes of those marks that would hide one of these events. */
    static List<byte[]> hidingAny(List<PurgeMark> marks, List<HistoryEvent> events) {
        Map<UUID, Long> lowest = new HashMap<>();
        for (HistoryEvent event : events) {
            String child = event.child();
            if (child != null) {
                LinkedNames.recordsOf(child)
                        .forEach(name -> lowest.merge(hashOf(name), event.incarnation(), Math::min));
            }
        }
        return marks.stream()
                .filter(mark -> lowest.getOrDefault(mark.child, Long.MAX_VALUE) <= mark.incarnation)
                .map(PurgeMark::toBytes)
                .toList();
    }
}
