package io.github.distributedsupervisor.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeIdentityTest {

    @ParameterizedTest
    @CsvSource({"majority, true", "2, true", "1, false"})
    void sharesAClusterOnlyWithNodesThatNeedAQuorum(String announced, boolean shares) {
        NodeIdentity identity = new NodeIdentity(null, "", Map.of("min-nodes", "majority"));

        assertThat(identity.differencesFrom("min-nodes=" + announced + "\n").stream()
                        .allMatch(NodeIdentity::mayDiffer))
                .isEqualTo(shares);
    }
}
