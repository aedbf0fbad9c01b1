package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures what the {@link CartCallers} and the listeners have met between two moments. A call belongs to the period in
 * which it has ended.
 *
 * @param runs how often the method of each call has begun, by the call's key
 */
record CallPeriod(List<Outcome> all, Map<String, Integer> runs, long from, long to) {

    private static final Set<Work> CALLS = Set.of(Work.ENTITY, Work.ONCE, Work.PLAIN_CALL);
    private static final List<Work> LISTENERS = List.of(Work.LISTENER, Work.ORDERED_LISTENER);

    /** Longer than a caller's pause. */
    private static final long FIRST_CALL_NANOS = Duration.ofSeconds(1).toNanos();

    Stream<Outcome> calls() {
        return all.stream().filter(each -> CALLS.contains(each.work()) && each.ended() > from && each.ended() <= to);
    }

    List<Outcome> plainFailures() {
        return calls().filter(each -> !each.succeeded() && each.work() == Work.PLAIN_CALL)
                .toList();
    }

    /** Lists the failed calls with {@code @Once} or {@code @RequestKey}. */
    List<Outcome> keyedFailures() {
        return calls().filter(each -> !each.succeeded() && each.work() != Work.PLAIN_CALL)
                .toList();
    }

    long runsOfMethods() {
        return calls().mapToLong(each -> runs.getOrDefault(each.key(), 0)).sum();
    }

    Duration longestCall() {
        return Duration.ofNanos(calls().mapToLong(each -> each.ended() - Math.max(from, each.began()))
                .max()
                .orElse(0));
    }

    /** Counts the pairs of a cart and a replica that have had a success. */
    long servedCallers() {
        return calls().filter(Outcome::succeeded)
                .map(CallPeriod::callerOf)
                .distinct()
                .count();
    }

    /**
     * Returns the longest time for which a caller has tried in vain to get an answer. If the fault at the beginning of
     * this period met a caller in its pause, the time counts from the fault.
     */
    Duration entityGap() {
        return Duration.ofNanos(all.stream()
                .filter(each -> CALLS.contains(each.work()))
                .sorted(Comparator.comparingLong(Outcome::began))
                .collect(Collectors.groupingBy(CallPeriod::callerOf))
                .values()
                .stream()
                .mapToLong(this::longestWait)
                .max()
                .orElse(0));
    }

    private static String callerOf(Outcome call) {
        return call.series() + " " + call.address();
    }

    private long longestWait(List<Outcome> ofOneCaller) {
        long longest = 0;
        long since = from;
        boolean waits = false;
        boolean first = true;
        for (Outcome call : ofOneCaller) {
            if (call.ended() <= from || call.began() >= to) {
                continue;
            }
            if (!waits) {
                since = first && call.began() - from < FIRST_CALL_NANOS ? from : call.began();
            }
            longest = Math.max(longest, Math.min(to, call.ended()) - since);
            waits = !call.succeeded();
            first = false;
        }
        return longest;
    }

    /** Returns the longest time in which one of the listeners has handled no event. */
    Duration listenerGap() {
        return LISTENERS.stream()
                .map(new Outcomes(all, from, to)::longestGap)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns the longest time from the answer to an order until a listener has handled its event. */
    Duration slowestEvent() {
        Map<String, Long> answered = new HashMap<>();
        calls().filter(each -> each.work() == Work.ENTITY && each.succeeded())
                .forEach(each -> answered.put(each.key(), each.ended()));
        return Duration.ofNanos(all.stream()
                .filter(each -> LISTENERS.contains(each.work()))
                .mapToLong(each -> Math.max(0, each.ended() - answered.getOrDefault(each.key(), each.ended())))
                .max()
                .orElse(0));
    }
}
