package io.github.distributedsupervisor.internal.cluster.database;

import static io.github.distributedsupervisor.internal.cluster.database.LeaseWatchTest.TIMES;
import static io.github.distributedsupervisor.internal.cluster.database.LeaseWatchTest.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MemberLineTest {

    private final List<CompletableFuture<Boolean>> pings = new ArrayList<>();
    private final AtomicInteger actions = new AtomicInteger();
    private long millis;
    private final MemberLine line = new MemberLine(
            this::sendPing,
            new Time() {
                @Override
                public long epochMillis() {
                    return millis;
                }

                @Override
                public long nanos() {
                    return TimeUnit.MILLISECONDS.toNanos(millis);
                }
            },
            TIMES);

    private CompletableFuture<?> sendPing() {
        pings.add(new CompletableFuture<>());
        return pings.get(pings.size() - 1);
    }

    private void renews(int times) {
        for (int i = 0; i < times; i++) {
            millis += TIMES.periodMillis();
            line.see(new LeaseWatch.Seen(row("a", millis, Map.of()), 0, millis));
        }
    }

    @Test
    void memberThatWasNotAskedIsNotSilent() {
        renews(100);
        line.see(null);

        assertThat(line.isSilent()).isFalse();
        assertThat(line.isGone()).isFalse();
        assertThat(line.hasJustAnswered()).isFalse();
    }

    @Test
    void silenceCountsFromTheOldestPingAndEndsWithAnyAnswer() {
        line.ping();
        millis += TIMES.silentMillis() - 1;
        line.ping();
        assertThat(line.isSilent()).isFalse();

        millis++;
        assertThat(line.isSilent()).isTrue();

        line.heard();
        assertThat(line.isSilent()).isFalse();
        assertThat(line.hasJustAnswered()).isTrue();
        millis += 10;
        assertThat(line.hasJustAnswered()).isFalse();
    }

    @Test
    void pausedMemberIsGoneOnlyWithoutItsLease() {
        renews(1);
        line.ping();
        millis += 60_000;
        assertThat(line.isGone()).isFalse();

        line.see(null);

        assertThat(line.isGone()).isTrue();
    }

    @Test
    void memberThatRenewsWithoutAnsweringIsCutOff() {
        renews(5);
        line.ping();
        pings.get(0).completeExceptionally(new IllegalStateException("no route"));

        renews(2);
        assertThat(line.isGone()).isFalse();
        renews(1);
        assertThat(line.isGone()).isTrue();
    }

    @Test
    void waitersShareOnePing() {
        line.ping(actions::incrementAndGet);
        line.ping(actions::incrementAndGet);
        line.ping();
        assertThat(pings).hasSize(1);
        assertThat(actions).hasValue(0);

        pings.get(0).complete(true);

        assertThat(actions).hasValue(2);
        assertThat(line.isAnswered()).isTrue();
    }

    @Test
    void callDoesNotWaitForThePeriodOfPings() {
        line.ping();
        pings.get(0).complete(true);
        millis += 20;

        line.ping();
        assertThat(pings).hasSize(1);
        line.ping(actions::incrementAndGet);
        assertThat(pings).hasSize(2);
    }

    @Test
    void waitersGoOnWhenTheMemberHasLeft() {
        line.ping(actions::incrementAndGet);

        line.close();

        assertThat(actions).hasValue(1);
        assertThat(line.isAnswered()).isFalse();
    }
}
