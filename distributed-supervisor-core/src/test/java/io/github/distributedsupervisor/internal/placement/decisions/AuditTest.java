package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.placement.decisions.Audit.Finding;
import io.github.distributedsupervisor.internal.placement.decisions.Audit.Sighting;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows what "a" finds as the coordinator of the child "room", whose record names "b" as its host. */
class AuditTest {

    private static final ChildRecord RUNNING = ChildRecord.create(
                    new StoredSpec("type", "room", new byte[0], Restart.PERMANENT, Shutdown.infinity()),
                    null,
                    "b",
                    UUID.randomUUID(),
                    5)
            .running(6);

    private final Map<String, NodeState> states =
            new HashMap<>(Map.of("a", NodeState.READY, "b", NodeState.READY, "c", NodeState.READY));
    private final Map<String, Map<String, Long>> differences = new HashMap<>();

    private Set<Sighting> compare(ChildRecord record) {
        ClusterView view = new ClusterView(
                "a", Set.of("a", "b", "c"), states, name -> "a", 0, Map.of(), PartitionOwnerPlacement.INSTANCE);
        return Audit.compare(view, List.of(record), differences);
    }

    private static Set<Sighting> only(Finding finding) {
        return Set.of(new Sighting(finding, "room", finding == Finding.ORPHAN ? 4 : 5));
    }

    @Test
    void findsNothingWhenRecordsAreTrue() {
        differences.put("b", Map.of());
        assertThat(compare(RUNNING)).isEmpty();
        assertThat(compare(RUNNING.passive(null, 0, 7))).isEmpty();
        assertThat(compare(RUNNING.removed(null, 7))).isEmpty();
    }

    @Test
    void findsChildMissingOnItsHost() {
        differences.put("b", Map.of("room", Audit.UNKNOWN));
        assertThat(compare(RUNNING)).isEqualTo(only(Finding.MISSING));
        assertThat(compare(RUNNING.stopping(7))).isEmpty();
        assertThat(compare(RUNNING.claimedBy("c", 7))).isEmpty();
    }

    @Test
    void findsChildThatNoNodeTakes() {
        ChildRecord released = RUNNING.released(null, null, 7);
        assertThat(compare(released)).isEqualTo(only(Finding.MISSING));
        assertThat(compare(RUNNING.claimedBy("dead", 7))).containsExactly(new Sighting(Finding.MISSING, "room", 7));

        states.replaceAll((node, state) -> NodeState.EVICTING);
        assertThat(compare(released)).isEmpty();
    }

    @Test
    void findsSecondInstance() {
        differences.put("c", Map.of("room", 5L));
        assertThat(compare(RUNNING)).isEqualTo(only(Finding.DUPLICATE));
    }

    @Test
    void findsInstancesWithoutRecord() {
        differences.put("b", Map.of("room", 4L));
        assertThat(compare(RUNNING)).isEqualTo(only(Finding.ORPHAN));
        assertThat(compare(RUNNING.passive(null, 0, 7))).isEqualTo(only(Finding.ORPHAN));
        assertThat(compare(RUNNING.removed(null, 7))).isEqualTo(only(Finding.ORPHAN));

        differences.put("b", Map.of("stranger", 4L));
        assertThat(compare(RUNNING)).containsExactly(new Sighting(Finding.ORPHAN, "stranger", 4));
    }

    @ParameterizedTest
    @EnumSource
    void countsFindingOnceAfterThreeSweeps(Finding finding) {
        Audit audit = new Audit();
        assertThat(audit.round(only(finding), name -> true)).isEmpty();
        assertThat(audit.round(only(finding), name -> true)).isEmpty();
        assertThat(audit.count(finding)).isZero();

        assertThat(audit.round(only(finding), name -> true)).isEqualTo(only(finding));
        assertThat(audit.round(only(finding), name -> true)).isEmpty();
        assertThat(audit.count(finding)).isEqualTo(1);
    }

    @Test
    void ignoresFindingRepairedInBetween() {
        Audit audit = new Audit();
        audit.round(only(Finding.MISSING), name -> true);
        audit.round(only(Finding.MISSING), name -> true);
        audit.round(Set.of(), name -> true);
        audit.round(only(Finding.MISSING), name -> true);
        audit.round(only(Finding.DUPLICATE), name -> true);

        assertThat(audit.count(Finding.MISSING)).isZero();
        assertThat(audit.count(Finding.DUPLICATE)).isZero();
    }

    @Test
    void ignoresChildThatWakesOrSleepsDuringEachRound() {
        Audit audit = new Audit();
        for (long incarnation = 10; incarnation < 20; incarnation++) {
            differences.put("b", Map.of("room", incarnation));
            assertThat(audit.round(compare(RUNNING.passive(null, 0, 7)), name -> true))
                    .isEmpty();
        }
        differences.put("b", Map.of("room", Audit.UNKNOWN));
        for (long incarnation = 20; incarnation < 30; incarnation++) {
            assertThat(audit.round(compare(RUNNING.claimedBy("b", incarnation)), name -> true))
                    .isEmpty();
        }
    }
}
