package io.github.distributedsupervisor.internal.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.records.LeaseRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseWatchTest {

    static final ShortLeaseTimes TIMES = ShortLeaseTimes.of(Duration.ofSeconds(3));

    private final LeaseWatch watch = new LeaseWatch(TIMES);
    private long now = 10_000;

    static LeaseRow row(String id, long beat, Map<String, String> wishes) {
        return new LeaseRow(id, beat, TIMES.endMillis(), "node-" + id, "member", wishes);
    }

    private boolean readAfter(long millis, long beat) {
        now += millis;
        return watch.see(watch.beginRead(), List.of(row("a", beat, Map.of())), now);
    }

    private long still() {
        return watch.find("a").stillMillis();
    }

    @Test
    void countsFromTheAnswerThatFirstShowedTheBeat() {
        readAfter(250, 1);
        assertThat(still()).isZero();

        readAfter(250, 1);
        readAfter(200, 1);
        assertThat(still()).isEqualTo(450);

        readAfter(250, 2);
        assertThat(still()).isZero();
    }

    @Test
    void pauseOfTheWatcherCountsOnlyALittle() {
        readAfter(250, 1);
        readAfter(60_000, 1);

        assertThat(still()).isEqualTo(375);
    }

    @Test
    void othersGetTimeToConnectAfterAFailedStatement() {
        readAfter(250, 1);
        readAfter(250, 1);

        watch.interrupt();
        readAfter(250, 1);
        readAfter(250, 1);

        assertThat(still()).isEqualTo(250 - TIMES.endMillis());
    }

    @Test
    void leaseHasEndedWhenALaterReadLacksItsRow() {
        assertThat(readAfter(250, 1)).isFalse();

        assertThat(watch.see(watch.beginRead(), List.of(), now + 60_000)).isTrue();

        assertThat(watch.hasEnded("a")).isTrue();
        assertThat(watch.nodeOf("a")).isEqualTo("node-a");
        assertThat(watch.silentSince("a"))
                .as("it may have been renewed in the pause")
                .isGreaterThanOrEqualTo(now + 60_000 - TIMES.endMillis());
    }

    @Test
    void readThatBeganBeforeAnIdWasSeenProvesNothing() {
        Set<String> known = watch.beginRead();
        assertThat(watch.ask("b")).isTrue();
        assertThat(watch.ask("b")).isFalse();

        watch.see(known, List.of(), now);
        assertThat(watch.hasEnded("b")).isFalse();

        watch.see(watch.beginRead(), List.of(), now + 250);
        assertThat(watch.hasEnded("b")).isTrue();
        assertThat(watch.nodeOf("b")).isNull();
        assertThat(watch.silentSince("b")).isEqualTo(now + 250);
    }

    @Test
    void deletedLeaseIsSilentSinceItsLastBeatWasSeen() {
        readAfter(250, 1);
        long seen = now;
        readAfter(250, 1);

        watch.deleted("a");

        assertThat(watch.living()).isEmpty();
        assertThat(watch.hasEnded("a")).isTrue();
        assertThat(watch.silentSince("a")).isEqualTo(seen);
    }

    @Test
    void forgetsOldLeasesAndFindsTheirEndAgain() {
        IntStream.range(0, 2_000).forEach(i -> {
            watch.ask("id" + i);
            readAfter(250, i);
        });
        assertThat(watch.hasEnded("id0")).isFalse();

        watch.ask("id0");
        readAfter(250, 2_000);

        assertThat(watch.hasEnded("id0")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {200, 1_000, 3_000, 60_000})
    void leaseEndsBeforeItsRowMayBeDeleted(long ofNode) {
        ShortLeaseTimes times = ShortLeaseTimes.of(Duration.ofMillis(ofNode));

        assertThat(times.lengthMillis())
                .isLessThanOrEqualTo(ofNode)
                .isLessThan(times.endMillis())
                .isGreaterThan(4 * times.periodMillis());
    }
}
