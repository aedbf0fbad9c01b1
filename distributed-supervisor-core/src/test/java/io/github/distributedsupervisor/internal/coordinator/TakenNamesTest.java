package io.github.distributedsupervisor.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TakenNamesTest {

    private static final Set<String> NAMES = Set.of("room-1");

    private final TakenNames taken = new TakenNames(6_000, name -> 0, () -> true);

    @Test
    void nameStaysTakenForSomeTimeWithoutItsRecord() {
        StoredSpec spec = new StoredSpec("room", "room-1", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        taken.see(
                NAMES,
                Map.of("room-1", ChildRecord.create(spec, null, "a", UUID.randomUUID(), 0)),
                any -> true,
                2_000L);

        assertThat(taken.see(NAMES, Map.of(), any -> true, 3_000L)).isEqualTo(NAMES);
        assertThat(taken.isTaken("room-1", 9_000)).isTrue();
        assertThat(taken.isTaken("room-1", 9_001)).isFalse();
    }

    @Test
    void childThatStartsDuringTheReadIsNotMissing() {
        taken.started("room-1", 3_001);

        assertThat(taken.see(NAMES, Map.of(), any -> true, 3_000L)).isEmpty();
        assertThat(taken.isTaken("room-1", 60_000)).isTrue();
    }

    @Test
    void forgetsNamesOfAnotherCoordinator() {
        taken.started("room-1", 1_000);

        assertThat(taken.see(NAMES, Map.of(), any -> false, 3_000L)).isEmpty();
        assertThat(taken.count()).isZero();
    }
}
