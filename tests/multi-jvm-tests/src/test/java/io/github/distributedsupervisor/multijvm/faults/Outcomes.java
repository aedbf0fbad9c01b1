package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the gaps and failures of the {@link Shop} between two moments. */
record Outcomes(List<Outcome> all, long from, long to) {

    static final List<Work> REGULAR = List.of(Work.PLAIN, Work.ENTITY, Work.MESSAGE, Work.LISTENER, Work.JOB);

    Stream<Outcome> of(Work work) {
        return all.stream().filter(each -> each.work() == work && each.began() >= from);
    }

    List<Outcome> failures(Work... kinds) {
        return Stream.of(kinds)
                .flatMap(this::of)
                .filter(each -> !each.succeeded())
                .toList();
    }

    /** Returns when each series of this work had succeeded with something that began after the given moment. */
    OptionalLong backAt(Work work, long since) {
        long latest = since;
        for (String series : seriesOf(work)) {
            OptionalLong first = successes(work, series)
                    .filter(each -> each.began() > since)
                    .mapToLong(Outcome::ended)
                    .min();
            if (first.isEmpty()) {
                return first;
            }
            latest = Math.max(latest, first.getAsLong());
        }
        return OptionalLong.of(latest);
    }

    /** Returns the longest time in which one series of this work had no success. */
    Duration longestGap(Work work) {
        long longest = 0;
        for (String series : seriesOf(work)) {
            long[] times = LongStream.concat(
                            LongStream.of(from, to), successes(work, series).mapToLong(Outcome::ended))
                    .sorted()
                    .toArray();
            for (int i = 1; i < times.length; i++) {
                longest = Math.max(longest, times[i] - times[i - 1]);
            }
        }
        return Duration.ofNanos(longest);
    }

    private Stream<Outcome> successes(Work work, String series) {
        return of(work).filter(each -> each.succeeded() && each.series().equals(series) && each.ended() <= to);
    }

    private static List<String> seriesOf(Work work) {
        return work == Work.ENTITY ? ShopClients.CARTS : List.of(Outcome.NONE);
    }
}
