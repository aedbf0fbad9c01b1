package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoreReaderTest {

    private static final String NAME = "account:1";

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final Queue<Throwable> failingProbes = new ArrayDeque<>();
    private final Queue<Throwable> failingLoads = new ArrayDeque<>();

    @AfterEach
    void stopTimer() {
        scheduler.shutdownNow();
    }

    static Stream<Throwable> failures() {
        return Stream.of(new TimeoutException(), new IllegalStateException("the connection is closed"));
    }

    @Test
    void aSlowProbeBlamesNoRow() {
        failingProbes.add(new TimeoutException("no answer within 2000 ms"));

        assertThatThrownBy(this::load).isInstanceOf(RecordStoreException.class).hasMessageContaining("not answer");
    }

    @Test
    void oneLostConnectionBlamesNoRow() {
        failingLoads.add(new IllegalStateException("the connection is closed"));

        assertThat(load()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aRowThatKeepsFailingIsSetAsideButIsNotToBeDeleted(Throwable failure) {
        failingLoads.addAll(Collections.nCopies(10, failure));

        assertThat(reasonOf(Objects.requireNonNull(load().get(NAME))))
                .contains("may be intact, so do not delete it")
                .doesNotContain("free the name");
    }

    @Test
    void aDamagedRowIsToBeRepairedOrDeleted() {
        assertThat(reasonOf(StoreReader.parse(NAME, new byte[] {1, 2, 3}))).contains("Repair it, or delete it");
    }

    private static String reasonOf(ChildRecord record) {
        assertThat(record.unreadable()).isTrue();
        return Objects.requireNonNull(record.history().lastFailure()).message();
    }

    private Map<String, ChildRecord> load() {
        RowTable table = new MemoryRows("a", new MemoryRows.Access() {
            @Override
            public <T> T run(Function<MemoryRows.Tables, T> statement) {
                Throwable failure = failingLoads.poll();
                if (failure != null) {
                    StoreReaderTest.<RuntimeException>raise(failure);
                }
                return statement.apply(new MemoryRows.Tables());
            }
        });
        StoreCalls calls = new StoreCalls(Runnable::run, new Timer(scheduler));
        return new StoreReader("a", calls, this::probe).load(List.of(NAME), table);
    }

    /** Stands in for the time limit of a call, without the wait. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void raise(Throwable failure) throws T {
        throw (T) failure;
    }

    private CompletableFuture<@Nullable Throwable> probe() {
        return CompletableFuture.completedFuture(failingProbes.poll());
    }
}
