package io.github.distributedsupervisor.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.turn.state.Receipts;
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
                2_000L,
                0);

        assertThat(taken.see(NAMES, Map.of(), any -> true, 3_000L, 0)).isEqualTo(NAMES);
        assertThat(taken.isTaken("room-1", 9_000)).isTrue();
        assertThat(taken.isTaken("room-1", 9_001)).isFalse();
    }

    @Test
    void tombstoneKeepsItsNameWhileItsReceiptsAreNeeded() {
        StoredSpec spec = new StoredSpec("room", "room-1", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        Receipts receipts = new Receipts();
        receipts.put(Receipts.Receipt.open(Receipts.Id.ofKey(UUID.randomUUID()), 0, new byte[0], 500));
        Map<String, ChildRecord> tombstone = Map.of(
                "room-1",
                ChildRecord.create(spec, null, "a", UUID.randomUUID(), 0)
                        .checkpointed(receipts.addTo(new byte[0]))
                        .removed(null, 0));

        taken.see(NAMES, tombstone, any -> true, 2_000L, 499);
        assertThat(taken.see(NAMES, Map.of(), any -> true, 3_000L, 499)).isEqualTo(NAMES);

        taken.see(NAMES, tombstone, any -> true, 4_000L, 500);
        assertThat(taken.see(NAMES, Map.of(), any -> true, 5_000L, 500)).isEmpty();
    }

    @Test
    void childThatStartsDuringTheReadIsNotMissing() {
        taken.started("room-1", 3_001);

        assertThat(taken.see(NAMES, Map.of(), any -> true, 3_000L, 0)).isEmpty();
        assertThat(taken.isTaken("room-1", 60_000)).isTrue();
    }

    @Test
    void forgetsNamesOfAnotherCoordinator() {
        taken.started("room-1", 1_000);

        assertThat(taken.see(NAMES, Map.of(), any -> false, 3_000L, 0)).isEmpty();
        assertThat(taken.count()).isZero();
    }
}
