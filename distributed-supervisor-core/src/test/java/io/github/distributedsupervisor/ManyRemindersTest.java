package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures and prints how late many reminders run, on three nodes in one JVM. */
@Tag("slow")
class ManyRemindersTest {

    private static final int DUE = Integer.getInteger("reminders.due", 10_000);
    private static final Duration AHEAD = Duration.ofSeconds(Integer.getInteger("reminders.ahead", 60));

    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final AtomicLong LATEST = new AtomicLong();

    /** Sets a reminder for the time that it is told. */
    @SupervisedChild("punctual")
    public static class Punctual implements Child {

        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public Object onCall(Object epochMillis) {
            context.remind("now", Instant.ofEpochMilli((Long) epochMillis));
            return "reminded";
        }

        @Override
        public void onSchedule(Due due) {
            LATEST.accumulateAndGet(
                    Duration.between(due.scheduledFor(), due.firedAt()).toMillis(), Math::max);
            RUNS.incrementAndGet();
        }
    }

    @BeforeEach
    void forget() {
        RUNS.set(0);
        LATEST.set(0);
    }

    private static TestCluster cluster() {
        return TestCluster.of(3, builder -> builder.childType(Punctual.class).callTimeout(Duration.ofMinutes(2)));
    }

    private static List<ChildSpec> specs(int count) {
        List<ChildSpec> specs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            specs.add(ChildSpec.of(Punctual.class).name("punctual-" + i));
        }
        return specs;
    }

    /** Lets each child set its reminder. */
    private static void remind(TestCluster cluster, int count, IntToLongFunction due) {
        for (int i = 0; i < count; ) {
            List<CompletableFuture<?>> calls = new ArrayList<>();
            for (int end = Math.min(i + 500, count); i < end; i++) {
                calls.add(cluster.first().callAsync("punctual-" + i, due.applyAsLong(i)));
            }
            CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).join();
        }
    }

    @Test
    void remindersDueInOneSecondRunSoon() {
        try (TestCluster cluster = cluster()) {
            cluster.first().startChildren(specs(DUE));
            long due = System.currentTimeMillis() + AHEAD.toMillis();
            remind(cluster, DUE, i -> due + i % 1_000);
            TimeLimits.check("until all are set", AHEAD.plusMillis(System.currentTimeMillis() - due), AHEAD);

            await().atMost(Duration.ofMinutes(3)).until(() -> RUNS.get() >= DUE);

            System.out.println("REMINDERS due in one second: " + DUE + ", the latest began " + LATEST + " ms late");
            TimeLimits.check("delay of the last reminder", Duration.ofMillis(LATEST.get()), Duration.ofSeconds(20));
        }
        assertThat(RUNS).hasValue(DUE);
    }

    /** Half of the children sleep. The clock of the new node is an hour ahead, so all reminders are overdue. */
    @Test
    void missedRemindersRunOnceSoonAfterRestart() {
        int count = 200;
        TestDatabase database = new TestDatabase();
        UnaryOperator<DistributedSupervisorBuilder> settings =
                builder -> database.serve(builder).childType(Punctual.class);
        try (TestCluster before = TestCluster.of(3, settings)) {
            List<ChildSpec> specs = specs(count);
            specs.replaceAll(spec -> specs.indexOf(spec) % 2 == 0 ? spec : spec.passivateAfter(Duration.ofSeconds(5)));
            before.first().startChildren(specs);
            long due = System.currentTimeMillis() + Duration.ofMinutes(30).toMillis();
            remind(before, count, i -> due);
            await().until(() -> database.children.values().stream()
                            .filter(child -> child.phase().equals("PASSIVE"))
                            .count()
                    == count / 2);
        }
        assertThat(RUNS).hasValue(0);

        try (TestCluster after = new TestCluster(settings)) {
            after.add(after.clock(() -> Duration.ofHours(1).toMillis()));
            long ready = System.nanoTime();
            await().until(() -> RUNS.get() >= count);
            Duration passed = Duration.ofNanos(System.nanoTime() - ready);

            System.out.println(
                    "REMINDERS missed: " + count + " ran within " + passed.toMillis() + " ms after a restart");
            // takes less than five seconds on an idle machine
            TimeLimits.check("until missed reminders have run", passed, Duration.ofSeconds(20));
        }
        assertThat(RUNS).hasValue(count);
    }
}
