package io.github.distributedsupervisor.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WaitingMovesTest {

    private final ThreadPools threads =
            new ThreadPools("test", 1, false, getClass().getClassLoader());

    @AfterEach
    void close() {
        threads.close();
    }

    @Test
    void arrivalStartsNextMoveThatIsStillWanted() throws Exception {
        assertThat(nextAfter("arrived").name()).isEqualTo("wanted");
    }

    @Test
    void childThatDoesNotArriveStartsNoMove() throws Exception {
        assertThat(nextAfter("starting")).isNull();
    }

    @Test
    void failedReadStartsNoMove() throws Exception {
        assertThat(nextAfter("unreachable")).isNull();
    }

    private Action nextAfter(String moved) throws Exception {
        WaitingMoves waiting = new WaitingMoves(WaitingMovesTest::read, threads);
        waiting.replace(
                List.of("in-place", "wanted"),
                record -> record.name().equals("wanted")
                        ? List.of(new Action.RequestRelease(record, "a", "b"))
                        : List.of());
        CompletableFuture<Action> next = new CompletableFuture<>();
        waiting.after(moved, next::complete);
        return next.get(30, TimeUnit.SECONDS);
    }

    private static CompletableFuture<ChildRecord> read(String name) {
        StoredSpec spec = new StoredSpec("type", name, new byte[0], Restart.PERMANENT, Shutdown.infinity());
        ChildRecord starting = ChildRecord.create(spec, null, "a", UUID.randomUUID(), 1);
        return name.equals("unreachable")
                ? CompletableFuture.failedFuture(new IllegalStateException())
                : CompletableFuture.completedFuture(name.equals("starting") ? starting : starting.running(2));
    }
}
