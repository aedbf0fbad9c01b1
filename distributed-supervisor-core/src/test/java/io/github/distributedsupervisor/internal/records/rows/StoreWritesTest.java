package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.RecordedTimers;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows how records share the calls of a store. The test runs each call itself. */
class StoreWritesTest {

    /** A lock ends after so many attempts, so that a loop fails its test instead of hanging. */
    private static final int SPINNING = 100;

    private final Queue<Runnable> calls = new ArrayDeque<>();
    /** What is due within a second. Longer waits never end. */
    private final Queue<Runnable> soon = new ArrayDeque<>();

    private final Timer timer = RecordedTimers.to((millis, action) -> {
        if (millis < 1_000) {
            soon.add(action);
        }
    });

    private final Map<String, WriteResult> results = new HashMap<>();
    private boolean locked;
    private int attempts;
    private Executor threads = calls::add;

    private final Set<String> stored = new HashSet<>();
    private final List<Integer> shared = new ArrayList<>();
    private final StoreWrites client;

    StoreWritesTest() {
        client = new StoreWrites(
                new StoreSetup(new Batching(), task -> threads.execute(task), timer, Time.SYSTEM, problem -> {}),
                this::saveAll,
                new LostChanges("node", Time.SYSTEM, problem -> {}),
                "node");
    }

    /** Answers the checks, and lets saves share a call. */
    private static final class Batching extends MemoryRows {

        Batching() {
            super("node", new Access() {
                @Override
                public <T> T run(Function<Tables, T> statement) {
                    return statement.apply(new Tables());
                }
            });
        }

        @Override
        public boolean savesTogether() {
            return true;
        }
    }

    /** Refuses the name "bad". */
    private List<WriteResult> saveAll(List<StoredChild> children) {
        if (children.size() > 1) {
            shared.add(children.size());
        }
        List<String> names = children.stream().map(StoredChild::name).toList();
        if (locked && ++attempts < SPINNING) {
            throw new StoreBusyException("locked", null);
        }
        if (names.contains("bad")) {
            throw new IllegalArgumentException("refused");
        }
        stored.addAll(names);
        return names.stream()
                .map(name -> results.getOrDefault(name, WriteResult.SAVED))
                .toList();
    }

    /** The future tells whether the store had the record when the save was acknowledged. */
    private CompletableFuture<Boolean> save(String name, int bytes) {
        return client.save(recordOf(name, bytes), Wait.BRIEFLY)
                .thenApplyAsync(result -> result == WriteResult.SAVED && stored.contains(name), Runnable::run);
    }

    private List<CompletableFuture<Boolean>> saveMany(String prefix, int count, int bytes) {
        return IntStream.range(0, count).mapToObj(i -> save(prefix + i, bytes)).toList();
    }

    private void runCalls() {
        while (!calls.isEmpty()) {
            calls.remove().run();
        }
    }

    @Test
    void recordsThatWaitShareACall() {
        List<CompletableFuture<Boolean>> saves = saveMany("child-", 158, 0);
        runCalls();
        assertThat(saves).allMatch(save -> save.getNow(false));
        assertThat(shared).containsExactly(100, 57);
    }

    @Test
    void recordsOvertakeACallThatIsSlow() {
        CompletableFuture<Boolean> locked = save("locked", 0);
        calls.remove(); // it never returns
        List<CompletableFuture<Boolean>> saves = saveMany("child-", 3, 0);
        assertThat(calls).isEmpty();
        soon.remove().run();
        runCalls();
        assertThat(saves).allMatch(save -> save.getNow(false));
        assertThat(shared).containsExactly(3);
        assertThat(locked).isNotDone();
    }

    @Test
    void largeRecordsAreSavedAlone() {
        List<CompletableFuture<Boolean>> saves = saveMany("child-", 20, 100_000);
        runCalls();
        assertThat(saves).allMatch(save -> save.getNow(false));
        assertThat(shared).isEmpty();
    }

    @Test
    void aRefusedRecordFailsNoOther() {
        List<CompletableFuture<Boolean>> saves = new ArrayList<>(saveMany("before-", 20, 0));
        CompletableFuture<Boolean> bad = save("bad", 0);
        saves.addAll(saveMany("after-", 20, 0));
        runCalls();
        assertThat(shared).containsExactly(40);
        assertThat(saves).allMatch(save -> save.getNow(false));
        assertThat(bad).isCompletedWithValue(false);
        assertThat(client.report().unsaved()).isOne();
    }

    private static ChildRecord recordOf(String name, int bytes) {
        StoredSpec spec = new StoredSpec("type", name, new byte[bytes], Restart.PERMANENT, Shutdown.infinity());
        return ChildRecord.create(spec, null, "node", UUID.randomUUID(), 0);
    }

    private void retry() {
        List.copyOf(soon).forEach(Runnable::run);
        runCalls();
    }

    @Test
    void eachRowOfABatchHasItsOwnResult() {
        results.putAll(Map.of("old", WriteResult.SUPERSEDED, "older", WriteResult.SUPERSEDED));
        List<CompletableFuture<WriteResult>> saves = Stream.of("first", "old", "new", "older")
                .map(name -> client.save(recordOf(name, 0), Wait.BRIEFLY))
                .toList();

        runCalls();

        assertThat(shared).containsExactly(3);
        assertThat(saves.stream().map(CompletableFuture::join))
                .containsExactly(WriteResult.SAVED, WriteResult.SUPERSEDED, WriteResult.SAVED, WriteResult.SUPERSEDED);
        assertThat(client.report().unsaved()).isZero();
    }

    @Test
    void saveOfASuccessorDoesNotConfirmTheInstanceBefore() {
        saveMany("first", 1, 0);
        ChildRecord old = recordOf("child", 0);
        CompletableFuture<WriteResult> replaced = client.save(old, Wait.UNTIL_DECIDED);
        CompletableFuture<WriteResult> successor = client.save(old.claimedBy("other", 5), Wait.BRIEFLY);

        runCalls();

        assertThat(replaced).isCompletedWithValue(WriteResult.SUPERSEDED);
        assertThat(successor).isCompletedWithValue(WriteResult.SAVED);
    }

    @Test
    void startOutlastsAShortLock() {
        locked = true;
        CompletableFuture<Boolean> start = save("child", 0);
        runCalls();
        assertThat(start).isNotDone();

        locked = false;
        retry();

        assertThat(start).isCompletedWithValue(true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failingSavesDoNotSpinWhenNoThreadIsLeft(boolean closed) {
        locked = true;
        saveMany("first-", 1, 100_000);
        threads = task -> {
            if (closed) {
                throw new RejectedExecutionException("closed");
            }
            throw new OutOfMemoryError("unable to create native thread");
        };
        saveMany("child-", 19, 100_000);

        runCalls();

        assertThat(attempts).isLessThan(SPINNING);
        assertThat(client.report().unsaved()).isEqualTo(20);
        locked = false;
        threads = calls::add;
        retry();
        assertThat(stored).hasSize(20);
    }

    @Test
    void reportNamesTheLatestFailureOfTheRecordsThatWait() {
        CompletableFuture<Boolean> bad = save("bad", 0);
        runCalls();
        assertThat(bad).isCompletedWithValue(false);
        locked = true;
        CompletableFuture<Boolean> later = save("later", 0);
        runCalls();
        assertThat(client.report().problem()).contains("'later'", "locked");

        locked = false;
        retry();

        assertThat(later).isCompletedWithValue(true);
        assertThat(client.report().problem()).contains("'bad'", "refused");
    }
}
