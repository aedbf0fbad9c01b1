package io.github.distributedsupervisor.internal.placement;

import static io.github.distributedsupervisor.internal.placement.WorkQueue.Urgency.CALLED;
import static io.github.distributedsupervisor.internal.placement.WorkQueue.Urgency.MOVED;
import static io.github.distributedsupervisor.internal.placement.WorkQueue.Urgency.ROUTINE;
import static io.github.distributedsupervisor.internal.placement.WorkQueue.Urgency.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkQueueTest {

    private final WorkQueue queue = new WorkQueue();

    private WorkQueue.Slice take(long now, int records) {
        return queue.take(now, records, partition -> 10, false);
    }

    @Test
    void itemIsThereOnceAndKeepsItsPlace() {
        List.of("a", "b", "a").forEach(name -> queue.addName(name, 0, SOON));

        assertThat(take(0, 10).names()).containsExactly("a", "b");
        assertThat(take(0, 10).isEmpty()).isTrue();
    }

    @Test
    void sliceIsBounded() {
        IntStream.range(0, 5).forEach(partition -> queue.addPartition(partition, 0, SOON));

        assertThat(take(0, 20).partitions()).containsExactly(0, 1);
        assertThat(take(0, 1).partitions()).containsExactly(2);
    }

    @Test
    void calledNamesGoFirstAndAlone() {
        queue.addPartition(1, 0, ROUTINE);
        queue.addPartition(2, 0, SOON);
        queue.addPartition(3, 0, MOVED);
        queue.addName("called", 0, ROUTINE);
        queue.addName("called", 100, CALLED);

        assertThat(take(100, 100)).satisfies(slice -> {
            assertThat(slice.names()).containsExactly("called");
            assertThat(slice.partitions()).isEmpty();
        });
        assertThat(take(100, 100).partitions()).containsExactly(3, 2, 1);
    }

    @Test
    void endlessCallsStarveNothing() {
        queue.addPartition(1, 0, ROUTINE);
        Set<Integer> checked = new HashSet<>();

        for (long now = 0; now <= 21_000; now += 100) {
            queue.addName("called", now, CALLED);
            checked.addAll(take(now, 1).partitions());
        }

        assertThat(checked).containsExactly(1);
    }

    @Test
    void itemWaitsForItsTimeUnlessItIsHurried() {
        queue.addName("soon", 1_000, SOON);
        queue.addName("called", 2_000, SOON);
        queue.addName("tomorrow", 86_400_000, SOON);
        assertThat(take(999, 10).isEmpty()).isTrue();
        assertThat(queue.nextMillis(false)).isEqualTo(1_000);

        queue.hurryNames(999, 10_000, "called"::equals);

        assertThat(take(999, 10).names()).containsExactly("called");
        assertThat(take(999, 10).names()).containsExactly("soon");
    }

    @Test
    void routineWorkWaitsWhileTheNodeIsBusyButNotForEver() {
        queue.addName("changed", 0, ROUTINE);

        assertThat(queue.take(9_999, 10, partition -> 10, true).isEmpty()).isTrue();
        assertThat(queue.nextMillis(true)).isEqualTo(10_000);
        assertThat(queue.take(10_000, 10, partition -> 10, true).names()).containsExactly("changed");
    }

    @Test
    void nameThatIsAddedDuringAPassIsCheckedAgain() {
        queue.addPartition(1, 0, SOON);
        queue.addName("before", 0, ROUTINE);
        queue.addName("during", 0, ROUTINE);
        WorkQueue.Slice slice = take(0, 1);
        queue.addName("during", 0, ROUTINE);

        queue.checked(Set.of("before", "during"), slice);

        assertThat(take(0, 10).names()).containsExactly("during");
    }
}
