package io.github.distributedsupervisor.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.decisions.Electorate;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** New bytes are written only when all nodes read them. */
class FormatAgreementTest {

    private final FormatAgreement agreement = new FormatAgreement();

    private static Announcement node(NodeState state, int format, String settings) {
        return new Announcement("id", "name", state, 0, settings, 1, Electorate.NONE, null, 0, format, null, false, "");
    }

    @Test
    void waitsForSilentMembersAndForEarlierVersionsThatOnlyCall() {
        assertThat(agreement.reach(List.of(node(NodeState.READY, 7, "")), false))
                .isFalse();
        assertThat(agreement.reach(List.of(node(NodeState.ABSENT, 0, "")), true))
                .isFalse();
        assertThat(agreement.addTo("a=b\n", false)).isEqualTo("a=b\n");

        assertThat(agreement.reach(List.of(node(NodeState.READY, 7, "")), true)).isTrue();
    }

    @Test
    void newNodeFollowsAClusterThatHasSwitched() {
        agreement.reach(List.of(), true);
        String settings = agreement.addTo("a=b\n", false);

        assertThat(new FormatAgreement().reach(List.of(node(NodeState.READY, 7, settings)), false))
                .isTrue();
        assertThat(new FormatAgreement()
                        .reach(List.of(node(NodeState.READY, 7, settings), node(NodeState.ABSENT, 0, "")), true))
                .as("the earlier version is about to be refused")
                .isTrue();
        assertThat(new NodeIdentity(null, Map.of("a", "b")).differencesFrom(settings))
                .isEmpty();
    }

    @Test
    void goesBackOnlyForAnEarlierVersionThatTakesPart() {
        agreement.reach(List.of(), true);

        agreement.heard(node(NodeState.ABSENT, 0, ""));
        assertThat(agreement.isReached()).isTrue();

        agreement.heard(node(NodeState.READY, 0, ""));
        assertThat(agreement.isReached()).isFalse();
    }

    @Test
    void format8WaitsForAllNodesAndThenKeepsEarlierOnesOut() {
        assertThat(agreement.useFormat8(List.of(node(NodeState.READY, 7, "")))).contains("earlier version");
        assertThat(agreement.addTo("", false)).isEmpty();
        assertThat(agreement.useFormat8(List.of(node(NodeState.READY, 8, "")))).isNull();

        FormatAgreement next = new FormatAgreement();
        next.heard(node(NodeState.READY, 8, agreement.addTo("", false)));
        assertThat(next.addTo("", false)).startsWith("entities=");
        assertThat(new NodeIdentity(null, Map.of()).differencesFrom(next.addTo("", false)))
                .isEmpty();
        assertThat(next.useFormat8(List.of(node(NodeState.ABSENT, 7, "")))).isNull();
    }

    @Test
    void format9WaitsForAllNodesAndThenKeepsEarlierOnesOut() {
        assertThat(agreement.useFormat9(List.of(node(NodeState.READY, 8, "")))).contains("earlier version");
        assertThat(agreement.addTo("", false)).isEmpty();

        assertThat(agreement.useFormat9(List.of(node(NodeState.READY, 9, "")))).isNull();

        FormatAgreement next = new FormatAgreement();
        next.heard(node(NodeState.READY, 9, agreement.addTo("", false)));
        assertThat(next.addTo("", false)).startsWith("transactions=");
        assertThat(new NodeIdentity(null, Map.of()).differencesFrom(next.addTo("", false)))
                .isEmpty();
        assertThat(next.useFormat9(List.of(node(NodeState.ABSENT, 8, "")))).isNull();
    }
}
