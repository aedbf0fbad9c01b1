package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.records.rows.RowRules;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeasePromiseTest {

    private final ChildRecord plain = TestRecords.created(1);

    @ParameterizedTest
    @CsvSource({
        "ENTITY, ~lease-0a1f-entity-4000",
        "WORKER, ~lease-0a1f-worker-4000",
        "LISTENER, ~lease-0a1f-listener-4000"
    })
    void isStoredInThePlaceOfTheTarget(LeasePromise.Kind kind, String text) throws IOException {
        LeasePromise promise = new LeasePromise("0a1f", kind, 4_000);

        ChildRecord stored = RecordFormat.fromBytes(RecordFormat.toBytes(LeasePromise.promised(plain, promise.text())));

        assertThat(stored.target()).isEqualTo(text);
        assertThat(stored.revision()).isEqualTo(plain.revision());
        assertThat(LeasePromise.of(stored)).isEqualTo(promise);
        assertThat(LeasePromise.leaseOf(stored)).isEqualTo("0a1f");
        assertThat(LeasePromise.holdsAlone(stored)).isEqualTo(kind == LeasePromise.Kind.ENTITY);
    }

    @ParameterizedTest
    @CsvSource({"~stops-in-4000, 4000", "~fast-failover, 0"})
    void promisesOfTheLastReleaseTellOnlyATime(String text, long holdMillis) {
        ChildRecord record = LeasePromise.promised(plain, text);

        assertThat(new RowRules().holdMillis(record)).isEqualTo(holdMillis);
        assertThat(LeasePromise.leaseOf(record)).isNull();
        assertThat(LeasePromise.holdsAlone(record)).isFalse();
    }

    @Test
    void withoutAKnownPromiseTheWaitIsFull() {
        for (ChildRecord record : List.of(plain, LeasePromise.promised(plain, "~of-a-later-release"))) {
            assertThat(LeasePromise.of(record)).isNull();
            assertThat(new RowRules().holdMillis(record)).isEqualTo(Group.FOREVER);
        }
    }

    @Test
    void endsWithTheClaimThatHasMadeIt() {
        String text = new LeasePromise("0a1f", LeasePromise.Kind.ENTITY, 4_000).text();
        ChildRecord held = LeasePromise.promised(plain, text);

        assertThat(LeasePromise.leaseOf(held.checkpointed(new byte[1]))).isEqualTo("0a1f");
        assertThat(LeasePromise.of(held.claimedBy("node-b", 2))).isNull();
        assertThat(LeasePromise.of(held.passive(null, 0, 2).yielded("0b2e"))).isNull();
        assertThat(LeasePromise.promised(held.released(null, null, 2), text).target())
                .isNull();
    }

    @Test
    void replacesNoOtherPromise() {
        ChildRecord job = BetweenRuns.begin(plain.running(2));

        assertThat(LeasePromise.promised(job, "~lease-0a1f-worker-1")).matches(BetweenRuns::is);
    }
}
