package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.HistoryEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sorts events from several nodes. From the previous event of the same child, it adds where the child ran before and
 * for how long it did not run. A pure function.
 */
final class Timeline {

    private static final Set<Kind> STOPS = EnumSet.of(
            Kind.CRASHED, Kind.ENDED, Kind.TERMINATED, Kind.HANDED_OFF, Kind.FELL_ASLEEP, Kind.REPLACED, Kind.CUT_OFF);

    private static final Comparator<HistoryEvent> ORDER = Comparator.comparing(HistoryEvent::at)
            .thenComparing(HistoryEvent::incarnation)
            .thenComparing(HistoryEvent::kind);

    private Timeline() {}

    /** Returns the events, newest first and without duplicates. */
    static List<HistoryEvent> of(Collection<HistoryEvent> events) {
        List<HistoryEvent> timeline = new ArrayList<>();
        Map<String, HistoryEvent> latest = new HashMap<>();
        events.stream().distinct().sorted(ORDER).forEach(event -> {
            String child = event.child();
            timeline.add(
                    child == null || event.kind() == Kind.STATE_REPLACED
                            ? event
                            : after(latest.put(child, event), event));
        });
        Collections.reverse(timeline);
        return timeline;
    }

    private static HistoryEvent after(@Nullable HistoryEvent before, HistoryEvent event) {
        if (before == null) {
            return event;
        }
        String from = before.node().equals(event.node()) ? event.from() : before.node();
        Duration sinceStop = STOPS.contains(before.kind()) ? Duration.between(before.at(), event.at()) : null;
        // a coordinator that finds a released child before its node has claimed it assigns it like one that moves
        if (before.kind() == Kind.QUARANTINED && (event.kind() == Kind.WOKEN || event.kind() == Kind.MOVED)) {
            return with(event, Kind.RELEASED, from, null);
        }
        return switch (event.kind()) {
            case RESTARTED -> with(event, event.kind(), null, sinceStop);
            case MOVED -> with(event, event.kind(), from, sinceStop);
            case FAILED_OVER -> failover(before, event, from, sinceStop);
            case WOKEN -> with(event, event.kind(), from, null);
            default -> event;
        };
    }

    /** A node was not lost if it has started the child again itself, or has let it go in good order. */
    private static HistoryEvent failover(
            HistoryEvent before, HistoryEvent event, @Nullable String from, @Nullable Duration sinceStop) {
        Kind stop = before.kind();
        if ((stop == Kind.CUT_OFF || stop == Kind.REPLACED) && before.node().equals(event.node())) {
            return with(event, Kind.RESTARTED, null, sinceStop);
        }
        return stop == Kind.HANDED_OFF || stop == Kind.FELL_ASLEEP
                ? event
                : with(event, event.kind(), from, event.downtime());
    }

    private static HistoryEvent with(
            HistoryEvent event, Kind kind, @Nullable String from, @Nullable Duration downtime) {
        return new HistoryEvent(
                event.at(),
                kind,
                event.child(),
                event.incarnation(),
                event.node(),
                from,
                downtime,
                event.failure(),
                event.schedule());
    }
}
