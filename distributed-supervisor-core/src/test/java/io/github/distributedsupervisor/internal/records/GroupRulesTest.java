package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.cluster.database.GroupRules;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GroupRulesTest {

    private static final Group ROW = new Group(10, 0, Set.of("a", "b"), 0, 3_000, 120_000, false);
    private final GroupRules rules = new GroupRules();

    private static Standing node(String id, Group row, @Nullable Set<String> proposal, boolean beaten) {
        return new Standing(id, row, proposal, !row.lists(id), true, beaten, 3_000, 120_000, Group.FOREVER);
    }

    private static Standing node(String id) {
        return node(id, ROW, null, true);
    }

    private boolean agree(Standing... answers) {
        return rules.agree(answers[0], List.of(answers));
    }

    @Test
    void allListedNodesMustAgreeInTheSameTerm() {
        assertThat(agree(node("a"), node("b"))).isTrue();
        assertThat(agree(node("a"), node("c"))).isFalse();
        assertThat(agree(node("a"), node("b", new Group(11, 0, ROW.nodes(), 0, 3_000, 120_000, false), null, true)))
                .isFalse();
    }

    @Test
    void oneListedNodeMustHaveBeaten() {
        assertThat(agree(node("a", ROW, null, false), node("b"))).isTrue();
        assertThat(agree(node("a", ROW, null, false), node("b", ROW, null, false), node("c")))
                .isFalse();
    }

    @Test
    void proposalCountsBeforeItIsWritten() {
        assertThat(agree(node("a"), node("b", ROW, Set.of("b"), true))).isFalse();
        assertThat(agree(node("a"), node("b", ROW, Set.of("a", "b", "c"), true)))
                .isFalse();
        assertThat(agree(node("a"), node("b", ROW, Set.of("a", "b", "c"), true), node("c")))
                .isTrue();
    }

    @Test
    void onlyANodeThatKnowsTheRowAndHasNoChildrenIsAdded() {
        Standing withChildren = new Standing("e", ROW, null, false, true, false, 3_000, 120_000, Group.FOREVER);

        assertThat(rules.applicants(
                        ROW, List.of(node("b"), node("c"), node("d", Group.NONE, null, false), withChildren)))
                .containsExactly("c");
    }

    @Test
    void onlyTheDropOfAnotherNodeNeedsAWait() {
        assertThat(next(Set.of("a", "b", "c"), false).waitMillis()).isZero();
        assertThat(next(Set.of("b"), false).waitMillis()).isZero();
        assertThat(next(Set.of("a"), false).waitMillis()).isEqualTo(4_000);
        assertThat(next(Set.of("a", "b", "c"), true).waitMillis()).isEqualTo(4_000);
    }

    private Group next(Set<String> nodes, boolean waiting) {
        return rules.next(ROW, nodes, node("a"), List.of(node("c")), waiting, 0);
    }

    @Test
    void rowHasTheLargestSettingsOfTheOldAndTheNewNodes() {
        Standing quick = new Standing("a", ROW, null, false, true, true, 1_000, 15_000, Group.FOREVER);
        Group next = rules.next(ROW, Set.of("a"), quick, List.of(), false, 0);
        Group later = rules.next(next, Set.of("a"), quick, List.of(), false, 0);

        assertThat(List.of(next.leaseMillis(), next.toleranceMillis())).containsExactly(3_000L, 120_000L);
        assertThat(List.of(later.leaseMillis(), later.toleranceMillis())).containsExactly(1_000L, 15_000L);
    }

    @Test
    void incarnationsGrowWithTheTermAndFitIntoJavaScript() {
        long in2200 = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();
        long term = rules.next(ROW, ROW.nodes(), node("a"), List.of(), false, in2200)
                .term();

        assertThat(next(ROW.nodes(), false).term()).isEqualTo(11);
        assertThat(rules.lowestIncarnation(term, in2200 + 86_400_000))
                .isGreaterThan(rules.lowestIncarnation(term, in2200))
                .isLessThan(rules.lowestIncarnation(term + 1, 0))
                .isLessThan(1L << 53);
    }
}
