package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.placement.decisions.DirectRules.Step;
import io.github.distributedsupervisor.internal.placement.decisions.LeaseHolder.State;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectRulesTest {

    private static final long STARTED = 1_000;
    private static final ChildFailure DEATH = new ChildFailure(Instant.EPOCH, 1, "death", "its node died", "");
    private static final StoredSpec SPEC =
            new StoredSpec("cart", "cart:1", new byte[0], Restart.PERMANENT, Shutdown.infinity());

    private final ChildRecord plain =
            ChildRecord.create(SPEC, null, "a", UUID.randomUUID(), STARTED).running(STARTED);
    private final ChildRecord held = promised(plain);

    private static ChildRecord promised(ChildRecord record) {
        return LeasePromise.promised(record, new LeasePromise("0a", LeasePromise.Kind.ENTITY, 4_000).text());
    }

    @ParameterizedTest
    @CsvSource({
        "THIS_NODE, true, false, TAKE", "ENDED, false, false, TAKE", "UNCERTAIN, true, true, WAIT",
        "REACHABLE, true, false, ASK_HOLDER", "REACHABLE, false, true, ASK_HOLDER", "REACHABLE, true, true, WISH",
        "OUT_OF_REACH, true, false, WISH", "OUT_OF_REACH, false, false, WAIT"
    })
    void stepFollowsFromTheHolder(State holder, boolean mayWish, boolean warmsUp, Step step) {
        assertThat(DirectRules.forHeld(held, LeaseHolder.that(holder), mayWish, warmsUp))
                .isEqualTo(step);
    }

    @Test
    void concernsChildrenThatAreFreeOrHaveAShortLease() {
        assertThat(List.of(
                        held,
                        held.passive(null, 0, 2),
                        held.released(null, null, 2),
                        promised(plain.pinned(new NodePin("a", false)))))
                .allMatch(DirectRules::concerns);
        assertThat(List.of(
                        plain,
                        LeasePromise.promised(plain, "~stops-in-4000"),
                        promised(held.stopping(2)),
                        held.quarantined(held.history(), 2),
                        promised(plain.pinned(new NodePin("a", true)))))
                .noneMatch(DirectRules::concerns);
    }

    @Test
    void onlyAnEarlyDeathCountsAndOnlyOnce() {
        LeaseHolder early = new LeaseHolder(State.ENDED, null, STARTED + 300);

        assertThat(DirectRules.ranMillis(held, early)).isEqualTo(300);
        assertThat(DirectRules.ranMillis(held, new LeaseHolder(State.ENDED, null, STARTED + 60_000)))
                .isNull();
        assertThat(DirectRules.ranMillis(held, LeaseHolder.that(State.ENDED)))
                .as("its process lives")
                .isNull();
        assertThat(DirectRules.ranMillis(held.suspected(300, DEATH, 2_000), early))
                .isNull();
    }

    @Test
    void secondDeathIsUpToTheCoordinator() {
        LeaseHolder ended = LeaseHolder.that(State.ENDED);
        ChildRecord once = held.suspected(300, DEATH, 2_000);
        ChildRecord twice = promised(once.claimedBy("b", 3_000)).suspected(300, DEATH, 4_000);

        assertThat(DirectRules.forHeld(once, ended, true, false)).isEqualTo(Step.TAKE);
        assertThat(DirectRules.forHeld(twice, ended, true, false)).isEqualTo(Step.LEAVE);
    }
}
