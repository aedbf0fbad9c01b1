package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HintQueueTest {

    private final HintQueue queue = new HintQueue(new RowRules());
    private final ChildRecord child = recordOf("room-1");
    private final List<Long> sent = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> answers = new ArrayList<>();

    private static ChildRecord recordOf(String name) {
        StoredSpec spec = new StoredSpec("room", name, new byte[0], Restart.PERMANENT, Shutdown.infinity());
        return ChildRecord.create(spec, null, "node", UUID.randomUUID(), 1);
    }

    /** The records are those of successive takes, so each is ahead of the earlier ones. */
    private CompletableFuture<Outcome> add(ChildRecord record, long take) {
        return queue.add(record.withRevision(take * RowRules.LEAP), () -> {
            CompletableFuture<Outcome> answer = new CompletableFuture<>();
            sent.add(take);
            answers.add(answer);
            return answer;
        });
    }

    private void answerAll() {
        for (int i = 0; i < answers.size(); i++) {
            answers.get(i).complete(Outcome.of(true, child));
        }
    }

    @BeforeEach
    void fillTheLine() {
        assertThat(List.of(add(child, 1), add(child, 2))).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void onlyTheLatestOfTheWaitingRecordsIsSent() {
        var results = List.of(add(child, 3), add(child, 5), add(child, 4), add(child, 5));
        assertThat(sent).containsExactly(1L, 2L);

        answerAll();

        assertThat(sent).containsExactly(1L, 2L, 5L);
        assertThat(results).allMatch(CompletableFuture::isDone);
        assertThat(results).map(result -> result.join().applied()).containsExactly(false, true, false, true);
    }

    @Test
    void failureMakesRoom() {
        assertThat(add(child, 3)).isNotDone();

        answers.get(0).completeExceptionally(new IllegalStateException("closed"));

        assertThat(sent).containsExactly(1L, 2L, 3L);
    }

    @Test
    void answersMakeRoom() {
        answerAll();

        assertThat(List.of(add(child, 3), add(child, 4))).noneMatch(CompletableFuture::isDone);
        assertThat(sent).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void otherChildDoesNotWait() {
        assertThat(add(recordOf("room-2"), 3)).isNotDone();

        assertThat(sent).containsExactly(1L, 2L, 3L);
    }
}
