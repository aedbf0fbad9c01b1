package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.map.IMap;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class GridRecordsTest {

    @Test
    void unansweredReadFailsAsClosedOnceStopped() {
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        try {
            GridRecords records = new GridRecords(mapWithoutAnswers(), Runnable::run, scheduler, () -> true);

            assertThatThrownBy(() -> records.readUntilAnswered("child").get(10, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("the supervisor is closed");
        } finally {
            scheduler.shutdownNow();
        }
    }

    @Test
    void changeIsRepeatedWhenMemberLeaves() throws Exception {
        ScheduledExecutorService scheduler = new NoTimeouts();
        try {
            AtomicInteger changes = new AtomicInteger();
            GridRecords records = new GridRecords(
                    map(method -> switch (method) {
                        case "getAsync" -> CompletableFuture.completedFuture(null);
                        case "submitToKey" ->
                            changes.getAndIncrement() == 0
                                    ? new CompletableFuture<>()
                                    : CompletableFuture.completedFuture(new Outcome(true, null));
                        default -> throw new UnsupportedOperationException(method);
                    }),
                    Runnable::run,
                    scheduler,
                    () -> false);
            CompletableFuture<Outcome> outcome = records.change(null, Records.created(1), Registry.Condition.NONE);

            records.memberLeft();

            assertThat(outcome.get(10, TimeUnit.SECONDS).applied()).isTrue();
            assertThat(changes).hasValue(2);
        } finally {
            scheduler.shutdownNow();
        }
    }

    /** Ignores timeouts, so that only the loss of a member can repeat a change. */
    private static final class NoTimeouts extends ScheduledThreadPoolExecutor {
        NoTimeouts() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(unit.toMillis(delay) < 500 ? task : () -> {}, delay, unit);
        }
    }

    private static IMap<String, RecordValue> mapWithoutAnswers() {
        return map(method -> new CompletableFuture<>());
    }

    @SuppressWarnings("unchecked")
    private static IMap<String, RecordValue> map(Function<String, Object> answers) {
        return (IMap<String, RecordValue>) Proxy.newProxyInstance(
                GridRecordsTest.class.getClassLoader(),
                new Class<?>[] {IMap.class},
                (proxy, method, args) -> answers.apply(method.getName()));
    }
}
