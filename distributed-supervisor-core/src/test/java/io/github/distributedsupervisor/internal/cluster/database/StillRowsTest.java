package io.github.distributedsupervisor.internal.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.cluster.database.StillRows.Row;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StillRowsTest {

    private static final Row DEAD = new Row("a:5701", Instant.EPOCH);

    private final StillRows rows = new StillRows();

    @Test
    void rowStandsStillAfterTwoRenewals() {
        List<Row> same = List.of(new Row("a:5701", Instant.EPOCH));
        for (int i = 0; i < 2; i++) {
            assertThat(rows.see(same)).isEmpty();
        }
        assertThat(rows.see(same)).containsExactly("a:5701");
    }

    @Test
    void failedStatementBeginsTheCountAgain() {
        rows.see(List.of(DEAD));
        rows.see(List.of(DEAD));
        rows.interrupt();

        assertThat(rows.see(List.of(DEAD))).isEmpty();
    }

    @Test
    void rowOfAnEarlierProcessDoesNotCountAgainstItsSuccessor() {
        for (int second = 1; second < 5; second++) {
            assertThat(rows.see(List.of(DEAD, new Row("a:5701", Instant.ofEpochSecond(second)))))
                    .isEmpty();
        }
    }
}
