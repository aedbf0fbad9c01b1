package io.github.distributedsupervisor.boot.containment;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.test.annotation.DirtiesContext;

/** A reminder that always hits a limit is tried for hours, and then waits for an operator. */
@Tag("slow")
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Plant.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class ReminderLimitTest {

    private final RuntimeException limit =
            new UncategorizedSQLException("sort", null, new SQLException("above temp_file_limit", "53400"));

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    private final AtomicInteger attempts = new AtomicInteger();

    @AfterEach
    void forgetSteps() {
        Plant.STEPS.clear();
    }

    private Plant.Machine remindAndFail(RuntimeException failure) {
        Plant.STEPS.put("report", () -> {
            attempts.incrementAndGet();
            throw failure;
        });
        Plant.Machine machine = supervisor.entity(Plant.Machine.class, "press");
        machine.remind("report");
        test.advance(Duration.ofHours(7));
        return machine;
    }

    @Test
    void itStaysWithItsFailureUntilAnOperatorRunsIt() {
        Plant.Machine machine = remindAndFail(limit);

        ChildReport report = supervisor.operations().child("machine:press").orElseThrow();
        assertThat(attempts).hasValue(400);
        assertThat(Objects.requireNonNull(report.schedules().get(0).last()).failure())
                .contains("temp_file_limit");
        assertThat(machine.count()).isZero();

        Plant.STEPS.clear();
        assertThat(supervisor.operations().runNow("machine:press", "report")).isTrue();
        test.advance(Duration.ZERO);
        assertThat(machine.count()).isOne();
    }

    @Test
    void neitherAMoveNorASleepStartsItsCountAgain() {
        Plant.STEPS.put("report", () -> {
            attempts.incrementAndGet();
            throw limit;
        });
        supervisor.entity(Plant.Machine.class, "lathe").remind("report");

        for (int hour = 0; hour < 9; hour++) {
            test.advance(Duration.ofHours(1));
            supervisor.entity(Plant.Machine.class, "lathe").count();
            supervisor.operations().restart("machine:lathe");
        }

        assertThat(attempts).hasValue(400);
    }

    @Test
    void theApplicationMayAskForFurtherAttempts() {
        remindAndFail(new RetryLaterException("the limit is raised tomorrow", limit));

        assertThat(attempts).hasValueGreaterThan(400);
    }
}
