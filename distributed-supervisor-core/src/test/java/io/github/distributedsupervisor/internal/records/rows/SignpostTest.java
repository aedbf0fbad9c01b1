package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The entry without a state leads callers to the host, and can never take the place of its row. */
class SignpostTest {

    private final RowRules rules = new RowRules();
    private final StoredSpec spec =
            new StoredSpec("book", "book:1", new byte[0], Restart.PERMANENT, Shutdown.infinity());
    private final ChildRecord asleep = rules.taken(null, ChildRecord.create(spec, null, "a", UUID.randomUUID(), 1), 1)
            .running(1)
            .followsRow(true)
            .passive(new byte[100_000], 0, 2);
    private final ChildRecord row = rules.taken(asleep, asleep.claimedBy("b", 3).running(3), 3);
    private final ChildRecord signpost = RowRules.signpost(row);

    @Test
    void itNamesTheInstanceAndReplacesTheEntriesBeforeTheClaim() {
        assertThat(signpost.bytes()).isZero();
        assertThat(row.continuesRunOf(signpost)).isTrue();
        assertThat(rules.isAhead(signpost, asleep)).isTrue();
    }

    @Test
    void noTakeAndNoSaveCanBeBasedOnIt() {
        ChildRecord released = Registry.resultOf(signpost, signpost.released(null, null, 4));

        assertThat(rules.ofFollower(signpost, row)).isSameAs(row);
        assertThat(ChildRecord.same(signpost, row)).isFalse();
        assertThat(RowRules.maySave(RowRules.rowOf(released), RowTable.Version.of(row)))
                .isFalse();
        assertThat(RowRules.maySave(RowRules.rowOf(released), RowTable.Version.of(asleep)))
                .isFalse();
    }

    @Test
    void onlyALargeChildThatFollowsItsRowGetsOne() {
        assertThat(RowRules.keepsStateInRow(row)).isTrue();
        assertThat(RowRules.keepsStateInRow(row.followsRow(false))).isFalse();
        assertThat(RowRules.keepsStateInRow(row.checkpointed(new byte[100]))).isFalse();
    }
}
