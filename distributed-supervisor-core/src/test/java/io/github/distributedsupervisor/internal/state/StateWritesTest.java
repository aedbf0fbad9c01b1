package io.github.distributedsupervisor.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** In any order of changes, reads, confirmations and failures, no state is reported as saved before it is. */
class StateWritesTest {

    private record Write(int state, CompletableFuture<Checkpoint> result) {}

    @Test
    void confirmsOnlyWhatIsSavedAndTellsEachWaiterOnce() {
        for (int seed = 0; seed < 2_000; seed++) {
            play(seed);
        }
    }

    private static void play(int seed) {
        Random random = new Random(seed);
        List<Write> open = new ArrayList<>();
        StateWrites writes = new StateWrites(state -> {
            open.add(new Write(state[0], new CompletableFuture<>()));
            return open.get(open.size() - 1).result();
        });
        int[] saved = {-1};
        List<Integer> asked = new ArrayList<>();
        List<Integer> told = new ArrayList<>();
        List<Integer> tooEarly = new ArrayList<>();
        int state = 0;
        for (int step = 0; step < 40 || !open.isEmpty(); step++) {
            int action = step < 40 ? random.nextInt(12) : 11;
            if (action < 6) {
                state += action % 2;
                int given = state;
                int number = step;
                asked.add(number);
                writes.save(new byte[] {(byte) given}, (where, failure) -> {
                    told.add(number);
                    if (failure == null && saved[0] < given) {
                        tooEarly.add(number);
                    }
                });
            } else if (action == 6) {
                writes.giveUp(new IllegalStateException());
            } else if (!open.isEmpty() && action == 7) {
                open.get(0).result().completeExceptionally(new IllegalStateException());
            } else if (!open.isEmpty()) {
                assertThat(open.get(0).state()).as("seed %d", seed).isGreaterThanOrEqualTo(saved[0]);
                saved[0] = open.get(0).state();
                open.get(0).result().complete(Checkpoint.STORED);
            }
            open.removeIf(write -> write.result().isDone());
            assertThat(open).as("seed %d", seed).hasSizeLessThan(2);
        }
        assertThat(tooEarly).as("seed %d", seed).isEmpty();
        assertThat(told).as("seed %d", seed).isEqualTo(asked);
    }
}
