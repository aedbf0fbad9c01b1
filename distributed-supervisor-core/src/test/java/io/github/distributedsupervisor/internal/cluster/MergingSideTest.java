package io.github.distributedsupervisor.internal.cluster;

import static io.github.distributedsupervisor.internal.cluster.MergingSide.AHEAD_MILLIS;
import static io.github.distributedsupervisor.internal.cluster.MergingSide.ARRIVAL_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.cluster.MergingSide.Peer;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MergingSideTest {

    private static final Map<String, Peer> BEFORE = Map.of("b", new Peer("old id", 1));
    private static final Map<String, Peer> JOINED = Map.of("b", new Peer("new id", 1));
    private static final Map<String, Peer> FINISHED = Map.of("b", new Peer("new id", 2));
    private static final Map<String, Peer> GONE = Map.of();

    private final MergingSide side = new MergingSide();

    @BeforeEach
    void meet() {
        side.sees(BEFORE, 0);
    }

    @Test
    void waitsForAsLongAsAnotherNodeMerges() {
        merge(0);

        assertThat(waits(GONE, 1)).isTrue();
        assertThat(waits(JOINED, 10 * ARRIVAL_MILLIS)).isTrue();
        assertThat(waits(FINISHED, 11 * ARRIVAL_MILLIS)).isFalse();
    }

    @Test
    void givesUpNodeThatDoesNotArrive() {
        merge(0);

        assertThat(waits(GONE, ARRIVAL_MILLIS)).isTrue();
        assertThat(waits(GONE, ARRIVAL_MILLIS + 1)).isFalse();
    }

    @Test
    void waitsForNodeThatWentAhead() {
        side.sees(GONE, 60_000);
        merge(60_000 + AHEAD_MILLIS);

        assertThat(waits(JOINED, 70_000)).isTrue();
    }

    @Test
    void doesNotWaitForNodeThatWasLostEarlier() {
        side.sees(GONE, 0);
        merge(AHEAD_MILLIS + 1);

        assertThat(side.isUnderWay()).isFalse();
    }

    @Test
    void doesNotWaitForNodeOfTheOtherSide() {
        side.sees(GONE, 0);
        merge(1);

        assertThat(waits(BEFORE, 2)).isFalse();
    }

    @Test
    void onlyQuorumOfTheNewClusterEndsTheWait() {
        side.mergeBegins(0);
        side.confirmed();
        side.sees(BEFORE, 1);
        side.mergeEnds(1);
        assertThat(waits(JOINED, 2)).isTrue();

        side.confirmed();

        assertThat(side.isUnderWay()).isFalse();
    }

    @Test
    void longMergeOfThisNodeDoesNotUseUpTheWait() {
        side.mergeBegins(0);
        side.mergeEnds(2 * ARRIVAL_MILLIS);

        assertThat(waits(GONE, 3 * ARRIVAL_MILLIS)).isTrue();
    }

    @Test
    void secondMergeDoesNotEndTheWait() {
        merge(0);
        side.sees(JOINED, 1);
        merge(2);

        assertThat(waits(JOINED, 3)).isTrue();
    }

    private void merge(long now) {
        side.mergeBegins(now);
        side.mergeEnds(now);
    }

    private boolean waits(Map<String, Peer> peers, long now) {
        side.sees(peers, now);
        return side.isUnderWay();
    }
}
