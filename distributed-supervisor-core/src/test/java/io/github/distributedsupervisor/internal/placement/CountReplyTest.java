package io.github.distributedsupervisor.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.operations.ChildCounts;
import io.github.distributedsupervisor.operations.StuckChild;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CountReplyTest {

    private static final SupervisorNode NODE = new SupervisorNode("id", "one", "address", false, false, null);
    private static final ChildCounts COUNTS = new ChildCounts(Map.of("mail", Map.of(ChildStatus.RUNNING, 1L)));

    private static NodeReply replyWith(Map<String, Long> stuckMillis) {
        return NodeReply.collected(ChildQueries.encode(COUNTS, stuckMillis));
    }

    @Test
    void stuckChildrenChangeNoCount() {
        NodeReply reply = replyWith(Map.of("mail:events", 31_000L));

        assertThat(ChildQueries.counts(reply)).isEqualTo(COUNTS);
        assertThat(ChildQueries.stuck(reply, NODE))
                .containsExactly(new StuckChild("mail:events", NODE, Duration.ofSeconds(31)));
        assertThat(ChildQueries.stuck(replyWith(Map.of()), NODE)).isEmpty();
    }

    @Test
    void aNodeNamesTheHundredThatAreStuckLongest() {
        NodeReply reply =
                replyWith(LongStream.range(0, 150).boxed().collect(Collectors.toMap(i -> "cart:" + i, i -> i)));

        assertThat(ChildQueries.stuck(reply, NODE))
                .hasSize(100)
                .allMatch(child -> child.busyFor().toMillis() >= 50);
    }
}
