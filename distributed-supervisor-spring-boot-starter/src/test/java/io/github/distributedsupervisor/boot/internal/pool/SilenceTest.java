package io.github.distributedsupervisor.boot.internal.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.store.DriverSession;
import io.github.distributedsupervisor.boot.internal.store.Sessions.Listing;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SilenceTest {

    private static final DriverSession OWN = new DriverSession(1, "shop", null);

    @Test
    void workHangsUnlessItsSessionRunsAStatement() {
        assertThat(hangs(List.of(OWN), Map.of(2L, 99L))).isTrue();
        assertThat(hangs(List.of(OWN), Map.of(1L, -1L))).isTrue();
        assertThat(hangs(List.of(OWN), Map.of(1L, 0L))).isFalse();
    }

    @Test
    void workWithAnUnknownSessionHangsUnlessAStatementHasOutlastedTheFailover() {
        assertThat(hangs(List.of(), Map.of(2L, 3L))).isTrue();
        assertThat(hangs(List.of(), Map.of(2L, 99L))).isFalse();
    }

    @Test
    void aSessionThatMayBeInvisibleIsNotLost() {
        assertThat(new Listing("shop", Map.of()).lacks(OWN)).isTrue();
        assertThat(new Listing("another server or user", Map.of()).lacks(OWN)).isFalse();
        assertThat(new Listing(null, Map.of()).lacks(OWN)).isFalse();
    }

    private static boolean hangs(List<DriverSession> sessions, Map<Long, Long> onServer) {
        Silence silence = new Silence();
        for (int second = 0; second < 30; second++) {
            silence.waits(sessions, new Listing("shop", onServer), second);
        }
        return silence.hangs();
    }
}
