package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.exception.TooManyRemindersException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One child has many reminders. The memory that a call allocates stands for its time, because load does not change it. */
class RemindersOfOneChildTest {

    private static final int LIMIT = 10_000;
    private static final Duration LATER = Duration.ofHours(1);

    /** A copy of 500 reminders takes ten times as much. */
    private static final long BYTES_FOR_EACH = 1_500;

    private static final AtomicReference<Consumer<ChildContext>> NEXT_CALL = new AtomicReference<>();
    private static final List<String> RUNS = new CopyOnWriteArrayList<>();

    private static TestCluster cluster;
    private String name;

    /** Answers with the bytes that the call has allocated. */
    @Durable
    @SupervisedChild("calendar")
    public static class Calendar implements Child, Stateful<Integer> {

        private ChildContext context;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        public Object onCall(Object message) {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();
            NEXT_CALL.get().accept(context);
            return threads.getCurrentThreadAllocatedBytes() - before;
        }

        @Override
        public void onSchedule(Due due) {
            RUNS.add(due.name());
        }

        @Override
        public Integer captureState() {
            return 0;
        }

        @Override
        public void restoreState(Integer state) {}
    }

    @BeforeAll
    static void startNode() {
        TestDatabase database = new TestDatabase();
        cluster = TestCluster.of(
                1, builder -> database.serve(builder).childType(Calendar.class).callTimeout(Duration.ofMinutes(1)));
    }

    @AfterAll
    static void stopNode() {
        cluster.close();
    }

    @BeforeEach
    void startChild() {
        name = UUID.randomUUID().toString();
        RUNS.clear();
        cluster.first().startChild(ChildSpec.of(Calendar.class).name(name));
        call(context -> set(context, "r", 1, LATER)); // loads the classes
        call(context -> cancel(context, "r", 1));
    }

    private long call(Consumer<ChildContext> method) {
        NEXT_CALL.set(method);
        return (Long) cluster.first().call(name, "go");
    }

    private static void set(ChildContext context, String prefix, int count, Duration delay) {
        IntStream.range(0, count).forEach(i -> context.remind(prefix + i, delay));
    }

    private static void cancel(ChildContext context, String prefix, int count) {
        IntStream.range(0, count).forEach(i -> context.cancelReminder(prefix + i));
    }

    private List<String> pending() {
        List<String> names = new CopyOnWriteArrayList<>();
        call(context -> names.addAll(context.reminders().keySet()));
        return names;
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 5_000})
    void eachChangeCostsTheSameAmongMany(int count) {
        long most = count * BYTES_FOR_EACH;

        assertThat(call(context -> set(context, "r", count, LATER))).as("set").isLessThan(most);
        assertThat(call(context -> set(context, "r", count, LATER)))
                .as("replace")
                .isLessThan(most);
        assertThat(call(context -> cancel(context, "none", count))).as("miss").isLessThan(most);
        assertThat(pending()).hasSize(count);
        assertThat(call(context -> cancel(context, "r", count))).as("cancel").isLessThan(most);
        assertThat(pending()).isEmpty();
    }

    @Test
    void aFullChildRefusesOnlyANewName() {
        AtomicReference<Throwable> refusal = new AtomicReference<>();
        call(context -> set(context, "r", LIMIT, LATER));

        call(context -> {
            refusal.set(catchThrowable(() -> context.remind("refused", LATER)));
            context.remind("r0", LATER);
            context.cancelReminder("r1");
            context.remind("instead", LATER);
        });

        assertThat(refusal.get())
                .isInstanceOf(TooManyRemindersException.class)
                .hasMessageContaining("Send delayed messages instead");
        assertThat(pending()).hasSize(LIMIT).contains("r0", "instead").doesNotContain("r1", "refused");
    }

    @Test
    void theFarthestTimesMeanNeverAndAtOnce() {
        call(context -> {
            context.remind("latest", Instant.MAX);
            context.remind("forever", ChronoUnit.FOREVER.getDuration());
            context.remind("longest", Duration.ofMillis(Long.MAX_VALUE));
            context.remind("earliest", Instant.MIN);
        });

        await().untilAsserted(() -> assertThat(pending()).containsExactlyInAnyOrder("latest", "forever", "longest"));
        assertThat(RUNS).containsExactly("earliest");
    }

    @Test
    void eachOfManyDueRemindersRunsOnce() {
        call(context -> set(context, "r", 200, Duration.ZERO));

        await().until(() -> pending().isEmpty());

        assertThat(RUNS).hasSize(200).doesNotHaveDuplicates();
    }
}
