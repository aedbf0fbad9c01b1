package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.ChildTest;
import java.io.IOError;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

@ChildTest
class ScheduledJobTest {

    /** The time at which each {@link ChildProbe} begins. */
    private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");

    private static final Instant ONE = MIDNIGHT.plusSeconds(3600);

    private final List<Instant> runs = new ArrayList<>();
    private Runnable method = () -> {};
    private final OpenJobs jobs = new OpenJobs();
    private final ChildProbe<ScheduledJob> job = ChildProbe.of(ScheduledJob.class, arguments -> jobs.create(hourly()));

    @Scheduled(cron = "0 0 * * * *")
    void hourly(Object annotated) {}

    private Schedule hourly() {
        Scheduled annotation =
                ReflectionUtils.findMethod(getClass(), "hourly", Object.class).getAnnotation(Scheduled.class);
        return Schedule.of(annotation, text -> text, () -> {
                    runs.add(ScheduledRun.current().orElseThrow().scheduledFor());
                    method.run();
                })
                .orElseThrow();
    }

    @BeforeEach
    void start() {
        job.start();
        job.advance(Duration.ofMinutes(50));
    }

    @Test
    void runsWhenItIsDue() {
        job.advance(Duration.ofMinutes(9));
        assertThat(runs).isEmpty();

        job.advance(Duration.ofMinutes(1));
        job.advance(Duration.ofHours(1));

        assertThat(runs).containsExactly(ONE, ONE.plusSeconds(3600));
        assertThat(ScheduledRun.current()).isEmpty();
    }

    @Test
    void movedJobKeepsItsTimes() {
        job.advance(Duration.ofMinutes(10));
        job.move();
        job.advance(Duration.ofMinutes(59));
        job.move();
        job.advance(Duration.ofMinutes(1));

        assertThat(runs).containsExactly(ONE, ONE.plusSeconds(3600));
    }

    @Test
    void outOfMemoryFailsOnlyItsRun() {
        method = () -> {
            method = () -> {};
            throw new OutOfMemoryError("the report is too large");
        };
        job.advance(Duration.ofMinutes(10));

        job.advance(Duration.ofHours(1));

        assertThat(runs).containsExactly(ONE, ONE.plusSeconds(3600));
        assertThat(job.restarts()).isZero();
    }

    @Test
    void runThatHasLostThreeNodesIsDelayedAndKeepsItsTime() {
        ChildProbe<ScheduledJob> lost = ChildProbe.of(ScheduledJob.class, arguments -> jobs.create(hourly()))
                .start();
        lost.child().restoreState(new LostRun(ONE, 3, ONE.toEpochMilli()).toLine());
        lost.move();

        lost.advance(Duration.ofMinutes(62));
        lost.move();
        lost.advance(Duration.ofMinutes(2));
        assertThat(runs).isEmpty();

        lost.advance(Duration.ofMinutes(7));
        assertThat(runs).containsExactly(ONE);
        lost.advance(Duration.ofHours(1));
        assertThat(runs).containsExactly(ONE, ONE.plusSeconds(3600));
    }

    @Test
    void interruptedRunIsRepeatedWithItsTime() {
        method = () -> {
            throw new IllegalStateException(new InterruptedException("the node leaves"));
        };
        job.advance(Duration.ofMinutes(10));

        method = () -> {};
        job.move();
        job.advance(Duration.ZERO);

        assertThat(runs).containsExactly(ONE, ONE);
    }

    @Test
    void runThatIsPutOffKeepsItsTimeAndLetsTheJobMove() {
        jobs.gate().close();
        job.advance(Duration.ofMinutes(10));
        job.advance(Duration.ofSeconds(1));
        job.move();

        jobs.gate().open();
        job.advance(Duration.ofSeconds(1));
        job.advance(Duration.ofHours(1));

        assertThat(runs).containsExactly(ONE, ONE.plusSeconds(3600));
    }

    @Test
    void equalSchedulesRunEachByItself() {
        ChildProbe<ScheduledJob> twice =
                ChildProbe.of(ScheduledJob.class, arguments -> jobs.create(hourly(), hourly()));
        twice.start();

        twice.advance(Duration.ofHours(1));

        assertThat(runs).containsExactly(ONE, ONE);
    }

    @Test
    void errorIsNoCrash() {
        method = () -> {
            throw new IOError(new IOException("no paper"));
        };

        job.advance(Duration.ofMinutes(10));
        job.advance(Duration.ofHours(1));

        assertThat(runs).containsExactly(ONE, ONE.plusSeconds(3600));
        assertThat(job.restarts()).isZero();
    }

    @Test
    void exceptionIsNoCrash() {
        method = () -> {
            throw new IllegalStateException("no paper");
        };

        job.advance(Duration.ofMinutes(10));
        for (int i = 0; i < 20; i++) {
            job.advance(Duration.ofHours(1));
        }

        assertThat(runs).hasSize(21).doesNotHaveDuplicates();
        assertThat(job.status()).contains(ChildStatus.RUNNING);
        assertThat(job.restarts()).isZero();
    }
}
