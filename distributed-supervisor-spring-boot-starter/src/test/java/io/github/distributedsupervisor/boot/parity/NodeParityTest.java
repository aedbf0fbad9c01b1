package io.github.distributedsupervisor.boot.parity;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

@DirtiesContext
@TestPropertySource(properties = {NodeParityTest.PORT, NodeParityTest.SLEEP})
class NodeParityTest extends ParityContract {

    static final String PORT = "distributed-supervisor.cluster.port=24550";
    static final String SLEEP = "card.passivate-after=100ms";

    @Override
    void pass(Duration duration) {
        Instant end = test.clock().instant().plus(duration);
        await().until(() -> test.clock().instant().isAfter(end));
    }

    @Override
    void awaitSleep(String child) {
        await().until(() -> supervisor.whereis(child).orElseThrow().status() == ChildStatus.PASSIVE);
    }

    @TestPropertySource(properties = {PORT, SLEEP})
    static class InParallel extends Twelve {}

    @Nested
    class InNestedClass extends WithFixtures {}

    @Test
    void parallelTestsPass() {
        assertParallelTestsPass(InParallel.class);
    }
}
