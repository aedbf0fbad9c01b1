package io.github.distributedsupervisor.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.decisions.PartitionOwnerPlacement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailoverSearchTest {

    private static final int SLICE = 1_000;
    private static final Set<Object> OLD = Set.of("old-1", "old-2");
    private static final Set<Object> ALL = Set.of("old-1", "old-2", "new-1", "new-2");

    private final FailoverSearch search = new FailoverSearch(SLICE);
    private boolean mayClaim = true;

    @BeforeEach
    void seeTwoNodes() {
        see(Map.of("a", NodeState.READY, "b", NodeState.READY));
        assertThat(next(OLD, true, false)).isNull();
    }

    @Test
    void newPartitionsAreSearchedFirstAndEachOnce() {
        loseNode();

        assertThat(List.of(only(ALL), only(ALL))).containsOnly("new-1", "new-2");
        assertThat(List.of(only(ALL), only(ALL))).containsOnlyOnceElementsOf(OLD);
        assertThat(next(ALL, true, false)).isNull();
    }

    @Test
    void searchContinuesWhenPartitionsGetTheirOwner() {
        loseNode();
        next(OLD, false, false);
        next(OLD, false, false);

        assertThat(next(OLD, false, false)).isNull();
        assertThat(only(ALL)).isIn("new-1", "new-2");
    }

    @Test
    void oldPartitionsWaitWhileClaimsWait() {
        loseNode();

        assertThat(next(OLD, true, true)).isNull();
        assertThat(only(OLD)).isIn(OLD);
    }

    @Test
    void searchIsRepeatedWhenClaimsAreAllowed() {
        mayClaim = false;
        loseNode();
        ALL.forEach(key -> only(ALL));
        assertThat(next(ALL, true, false)).isEmpty();

        mayClaim = true;
        loseNode();

        assertThat(only(ALL)).isIn("new-1", "new-2");
    }

    @Test
    void completePassIsPutOffForLimitedTime() {
        assertThat(search.lastsTooLong(SLICE, 0)).isFalse();
        assertThat(search.lastsTooLong(SLICE, 6_000)).isTrue();
        assertThat(search.lastsTooLong(100_000, 6_000)).isFalse();

        search.completePassBegins();

        assertThat(search.lastsTooLong(SLICE, 7_000)).isFalse();
    }

    @Test
    void fewRecordsNeedNoSearch() {
        loseNode();

        assertThat(search.next(new FailoverSearch.Partitions(ALL, true, SLICE), false))
                .isNull();
    }

    @Test
    void nodeThatHasLeftNeedsNoSearch() {
        see(Map.of("a", NodeState.READY, "b", NodeState.ABSENT));
        loseNode();

        assertThat(next(ALL, true, false)).isNull();
    }

    private void loseNode() {
        see(Map.of("a", NodeState.READY));
    }

    private void see(Map<String, NodeState> states) {
        search.see(
                new ClusterView(
                        "a", states.keySet(), states, name -> "a", 0, Map.of(), PartitionOwnerPlacement.INSTANCE),
                mayClaim);
    }

    private Object only(Set<Object> readable) {
        Set<Object> slice = next(readable, true, false);
        assertThat(slice).hasSize(1);
        return slice.iterator().next();
    }

    private Set<Object> next(Set<Object> readable, boolean complete, boolean onlyNew) {
        return search.next(new FailoverSearch.Partitions(readable, complete, readable.size() * SLICE), onlyNew);
    }
}
