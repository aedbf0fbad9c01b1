package io.github.distributedsupervisor.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class QuietSweepsTest {

    private static final long MARK = 7;
    private static final Set<String> NONE = Set.of();
    private static final Set<String> A = Set.of("a");

    private final QuietSweeps sweeps = new QuietSweeps();

    private Set<String> sweep(Set<String> changed) {
        return sweeps.begin(MARK, changed, NONE, true);
    }

    private void comparedAll(Set<String> unsettled) {
        assertThat(sweep(NONE)).isNull();
        sweeps.foundInOrder(unsettled);
    }

    @Test
    void oneInFifteenSweepsComparesAll() {
        comparedAll(NONE);
        for (int i = 1; i < QuietSweeps.PERIOD; i++) {
            assertThat(sweep(NONE)).isEmpty();
        }
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesChangedAndUnsettledNames() {
        comparedAll(A);
        assertThat(sweep(Set.of("b"))).containsOnly("a", "b");
        sweeps.foundInOrder(NONE);
        assertThat(sweep(NONE)).isEmpty();
    }

    @Test
    void comparesAllAfterFailedPass() {
        comparedAll(NONE);
        assertThat(sweep(A)).isEqualTo(A);
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesAllWhileChildMakesNoProgress() {
        comparedAll(A);
        assertThat(sweep(NONE)).isEqualTo(A);
        sweeps.foundInOrder(A);
        comparedAll(A);
        comparedAll(NONE);
        assertThat(sweep(NONE)).isEmpty();
    }

    @Test
    void comparesAllAfterChangeOfMembers() {
        comparedAll(NONE);
        assertThat(sweeps.begin(MARK + 1, NONE, NONE, true)).isNull();
    }

    @Test
    void comparesAllAfterEvent() {
        comparedAll(NONE);
        sweeps.disturb();
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesAllAfterTooManyChanges() {
        comparedAll(NONE);
        assertThat(sweep(null)).isNull();
    }

    @Test
    void comparesAllWhenOtherNodesWereNotAsked() {
        sweeps.begin(MARK, NONE, NONE, false);
        sweeps.foundInOrder(NONE);
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesAllWhenNodeHasNotAnswered() {
        comparedAll(NONE);
        assertThat(sweeps.begin(MARK, NONE, null, true)).isNull();
    }

    @Test
    void onlyProblemOfChangedChildIsIgnored() {
        comparedAll(NONE);
        assertThat(sweeps.begin(MARK, NONE, A, true)).isNull();
        sweeps.foundInOrder(NONE);
        assertThat(sweeps.begin(MARK, A, A, true)).isEqualTo(A);
        sweeps.foundInOrder(NONE);
        assertThat(sweeps.begin(MARK, NONE, A, true)).isEmpty();
    }
}
