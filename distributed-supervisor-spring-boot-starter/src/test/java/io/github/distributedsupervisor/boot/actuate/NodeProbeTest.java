package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.cluster.NodeCondition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeProbeTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # case,                                 ended, entities, minority, misses, members, compatible, ready
            an active node beside a standby,        false, true,     false,    false,  0,       1,          true
            a standby behind a closed port,         false, true,     false,    true,   0,       1,          false
            two standbys behind a closed port,      false, true,     false,    true,   1,       2,          false
            the first node of another version,      false, true,     false,    true,   0,       0,          true
            the second node of another version,     false, true,     false,    true,   1,       1,          true
            a standby with only jobs and listeners, false, false,    false,    true,   0,       1,          true
            a minority,                             false, true,     true,     false,  0,       0,          false
            a minority with only jobs,              false, false,    true,     false,  0,       0,          true
            a node without its member,              true,  true,     false,    false,  0,       0,          false
            """)
    void decidesWhetherANodeIsReady(
            String name,
            boolean ended,
            boolean entities,
            boolean minority,
            boolean misses,
            int members,
            int compatible,
            boolean ready) {
        NodeCondition condition = new NodeCondition(ended, entities, minority, misses, members);

        assertThat(NodeProbe.whyNotReady(List.of(condition), compatible).isEmpty())
                .isEqualTo(ready);
    }

    @Test
    void nodeThatOneSupervisorListsStaysInService() {
        NodeCondition standby = new NodeCondition(false, true, false, true, 0);
        NodeCondition active = new NodeCondition(false, true, false, false, 0);

        assertThat(NodeProbe.whyNotReady(List.of(standby, active), 1)).isEmpty();
    }
}
