package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnmatchedNodesTest {

    @ParameterizedTest
    @CsvSource({
        "a;b, commas",
        "a b, commas",
        "A, Write 'a'",
        "[a, Write 'a'",
        "a*, not a pattern",
        "127.0.0.1, its port",
        "${HOSTS}, placeholder",
        "c, node-name"
    })
    void listThatMatchesNoNodeIsNamedWithItsLikelyMistake(String entry, String mistake) {
        try (LogLines log = new LogLines();
                TestCluster cluster = new TestCluster(builder -> builder.nodeName("a")
                        .nodes(entry)
                        .startTimeout(Duration.ofMillis(50))
                        .joinLater())) {
            // the join ends with two seconds of waiting for a lease, which such a node does not get
            new Thread(cluster.add().supervisor()::join).start();
            await().until(() -> !log.with("matches no node").isEmpty());

            assertThat(log.with("matches no node")).singleElement().asString().contains(entry, mistake);
            assertThatThrownBy(() -> cluster.startCounters(1))
                    .hasMessageContainingAll("distributed-supervisor.nodes", mistake);
        }
    }
}
