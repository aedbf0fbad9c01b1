package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.DriverSession;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions.Listing;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownSessionsTest {

    private static final DriverSession ONE = new DriverSession(1, "shop", () -> {});
    private static final DriverSession TWO = new DriverSession(2, "shop", () -> {});

    private final KnownSessions known = new KnownSessions();
    private long losses;

    private static Listing server(String name, DriverSession... missing) {
        return new Listing("shop", name, null, Set.of(missing));
    }

    private List<DriverSession> goneAt(int second, Listing listing) {
        long nanos = Duration.ofSeconds(second).toNanos();
        known.see(Set.of(ONE, TWO), losses, nanos);
        return known.goneFrom(listing, losses, nanos);
    }

    @Test
    void onlyTheSessionThatItsServerLacksIsGone() {
        assertThat(goneAt(0, server("a"))).isEmpty();
        assertThat(known.hasNew() || known.hasSuspect(losses)).isFalse();
        assertThat(goneAt(50, server("a", ONE))).as("without a loss").isEmpty();
        losses++;

        assertThat(goneAt(60, server("a"))).isEmpty();
        assertThat(goneAt(61, server("a", ONE))).containsExactly(ONE);
        assertThat(goneAt(62, server("a", ONE))).as("again").isEmpty();
        assertThat(known.hasSuspect(losses)).isTrue();
    }

    @Test
    void aNewPrimaryMayHaveTheSameIds() {
        assertThat(goneAt(0, server("a"))).isEmpty();
        assertThat(goneAt(50, server("b"))).as("after a planned switch").isEmpty();
        losses++;

        assertThat(goneAt(60, server("b"))).containsExactlyInAnyOrder(ONE, TWO);
    }

    @Test
    void aRestartedServerMayHaveTheSameIds() {
        assertThat(goneAt(0, server("a"))).isEmpty();
        losses++;

        assertThat(goneAt(60, new Listing("shop", "a", Duration.ofSeconds(61), Set.of())))
                .isEmpty();
        assertThat(goneAt(70, new Listing("shop", "a", Duration.ofSeconds(5), Set.of())))
                .containsExactlyInAnyOrder(ONE, TWO);
    }

    @Test
    void anotherServerProvesNothingWhereOneAddressHasSeveral() {
        assertThat(goneAt(0, server("a", TWO))).isEmpty();
        losses++;

        assertThat(goneAt(60, server("b", ONE))).isEmpty();
        assertThat(goneAt(61, server("a", TWO))).isEmpty();
    }

    @Test
    void aSessionThatWasOpenedJustBeforeTheFailoverIsGoneToo() {
        assertThat(goneAt(0, server("b", ONE))).isEmpty();
        losses++;

        assertThat(goneAt(5, server("b", ONE))).containsExactly(ONE);
    }

    @Test
    void soIsOneThatIsFirstSeenAfterTheLoss() {
        known.see(Set.of(ONE), losses, 0);
        assertThat(known.goneFrom(server("a"), losses, 0)).isEmpty();
        losses++;

        assertThat(goneAt(5, server("b", ONE, TWO))).containsExactlyInAnyOrder(ONE, TWO);
    }

    @Test
    void aSessionThatHasReachedTheNewPrimaryBeforeTheStoreStays() {
        assertThat(goneAt(0, server("a", TWO))).isEmpty();
        losses++;

        assertThat(goneAt(5, server("b", ONE))).containsExactly(ONE);
    }

    @Test
    void aSessionBehindAPoolerOrAtAnotherAddressIsNeverGone() {
        assertThat(goneAt(0, new Listing(null, "a", null, Set.of()))).isEmpty();
        losses++;

        assertThat(goneAt(60, new Listing("archive", "b", null, Set.of(ONE)))).isEmpty();
        assertThat(known.hasSuspect(losses)).isFalse();
    }
}
