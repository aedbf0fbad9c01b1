package io.github.distributedsupervisor.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TakenNamesTest {

    @Test
    void completePassMissesRecordOfPartialPass() {
        StoredSpec spec = new StoredSpec("room", "room-1", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        TakenNames taken = new TakenNames(6_000);
        taken.see(List.of(), 1_000);

        taken.seeSome(List.of(ChildRecord.create(spec, null, "a", UUID.randomUUID(), 2_000)));

        assertThat(taken.isTaken("room-1", 2_000)).isTrue();
        assertThat(taken.see(List.of(), 3_000)).containsOnly("room-1");
    }
}
