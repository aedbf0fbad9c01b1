package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.internal.bridge.NameRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of the events and messages that some code runs for. If it publishes or cancels one of them, it
 * {@linkplain NameRules spares} the rows that were due when their attempt began. They travel with the context of a caller, so they
 * also reach the entities that a listener calls.
 *
 * @param dueBy in epoch millis
 * @param beginnings of the names as they are in the table, the nearest first
 */
public record HandledNames(long dueBy, List<String> beginnings) {

    public static final String HEADER = CallerContexts.HEADER + ".handles";

    private static final HandledNames NONE = new HandledNames(NameRules.SPARES_NOTHING, List.of());

    /** Keeps the header of a batch short. A name that is taken for another only lets an event run that is due. */
    private static final int LENGTH = 9;

    /** Enough for the largest batch and for what follows from it. A chain with ever new names forgets the oldest. */
    private static final int MOST = 1_100;

    private static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

    /** Those of an attempt: the name of its row, and those that its sender has handled. */
    public static HandledNames of(Map<String, String> headers, long dueBy) {
        HandledNames ofSender = parse(headers.get(HEADER));
        String name = headers.get(MessageContent.NAME);
        if (name == null) {
            return ofSender;
        }
        return limited(dueBy, Stream.of(beginningOf(name)), ofSender.beginnings.stream());
    }

    /** Those of a batch. */
    public static HandledNames together(List<HandledNames> all) {
        if (all.size() == 1 && all.get(0).beginnings.isEmpty()) {
            return all.get(0);
        }
        return limited(
                all.stream().mapToLong(HandledNames::dueBy).max().orElse(NONE.dueBy),
                all.stream().flatMap(each -> each.beginnings.stream().limit(1)),
                all.stream().flatMap(each -> each.beginnings.stream()));
    }

    private static HandledNames limited(long dueBy, Stream<String> own, Stream<String> ofSenders) {
        Stream<String> all = Stream.concat(own, ofSenders).distinct();
        return new HandledNames(dueBy, all.limit(MOST).toList());
    }

    /** Up to which due time a marker of this thread spares the rows with a name. */
    public static long sparedUntil(String name) {
        HandledNames current = parse(CURRENT.get());
        return current.beginnings.contains(beginningOf(name)) ? current.dueBy : NameRules.SPARES_NOTHING;
    }

    public void addTo(Map<String, String> headers) {
        if (!beginnings.isEmpty()) {
            headers.put(HEADER, dueBy + "," + String.join(",", beginnings));
        }
    }

    /** The header for this thread; null when it handles no name. */
    static @Nullable String capture() {
        return CURRENT.get();
    }

    /** Gives this thread the names in some headers, until the result is run. */
    static Runnable restore(Map<String, String> headers) {
        String outer = CURRENT.get();
        String header = headers.get(HEADER);
        if (outer == null && header == null) {
            return () -> {};
        }
        CURRENT.set(header);
        return () -> CURRENT.set(outer);
    }

    private static HandledNames parse(@Nullable String header) {
        if (header == null) {
            return NONE;
        }
        List<String> parts = new ArrayList<>(List.of(header.split(",", -1)));
        return new HandledNames(Long.parseLong(parts.remove(0)), parts);
    }

    private static String beginningOf(String name) {
        return name.substring(0, LENGTH);
    }
}
