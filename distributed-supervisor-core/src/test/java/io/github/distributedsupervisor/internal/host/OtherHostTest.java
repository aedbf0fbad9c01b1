package io.github.distributedsupervisor.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherHostTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            only this node may lack the database, true,  1500, 4000, true,  true
            no other node has the type,           false, 1500, 4000, false, false
            the database is down for all,         true,  3000, 2000, false, false
            the pool is exhausted,                true,  500,  ,     true,  false
            the outage has moved nothing,         true,  500,  9000, true,  false
            """)
    void decides(String situation, boolean hasType, long silence, Long outage, boolean exists, boolean takesOver) {
        OtherHost other = new OtherHost(hasType, silence, 3_000);

        assertThat(other.exists()).as(situation).isEqualTo(exists);
        assertThat(other.mayTakeOver(outage == null ? OptionalLong.empty() : OptionalLong.of(outage)))
                .as(situation)
                .isEqualTo(takesOver);
    }
}
