package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.group.BatchStore;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.spi.StoredChild;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shows how records share the calls of a store. The test runs each call itself. */
class SharedCallsTest {

    private final Queue<Runnable> calls = new ArrayDeque<>();
    /** What is due within a second. Longer waits never end. */
    private final Queue<Runnable> soon = new ArrayDeque<>();

    private final ScheduledExecutorService scheduler = new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
            if (unit.toSeconds(delay) == 0) {
                soon.add(action);
            }
            throw new RejectedExecutionException("the test runs it");
        }
    };

    private final Set<String> stored = new HashSet<>();
    private final List<Integer> shared = new ArrayList<>();
    private final StoreClient client;

    SharedCallsTest() {
        client = new StoreClient(new Picky(), name -> null, "node", calls::add, new Timer(scheduler), Time.SYSTEM);
    }

    /** Refuses the name "bad". */
    private final class Picky implements BatchStore {
        @Override
        public boolean savesTogether() {
            return true;
        }

        @Override
        public boolean saveAll(List<StoredChild> children) {
            shared.add(children.size());
            List<String> names = children.stream().map(StoredChild::name).toList();
            return !names.contains("bad") && stored.addAll(names);
        }

        @Override
        public void save(StoredChild child) {
            if (child.name().equals("bad")) {
                throw new IllegalArgumentException("refused");
            }
            stored.add(child.name());
        }

        @Override
        public Set<String> names() {
            return stored;
        }

        @Override
        public Map<String, byte[]> load(Collection<String> names) {
            return Map.of();
        }

        @Override
        public void forget(String name) {
            stored.remove(name);
        }
    }

    /** The future tells whether the store had the record when the save was acknowledged. */
    private CompletableFuture<Boolean> save(String name, int bytes) {
        StoredSpec spec = new StoredSpec("type", name, new byte[bytes], Restart.PERMANENT, Shutdown.infinity());
        return client.saveNow(ChildRecord.create(spec, null, "node", UUID.randomUUID(), 0))
                .thenApplyAsync(saved -> saved && stored.contains(name), Runnable::run);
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
        List<CompletableFuture<Boolean>> saves = saveMany("child-", 20, 10_000);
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
        assertThat(bad).isCompletedExceptionally();
        assertThat(client.report().unsaved()).isOne();
    }
}
