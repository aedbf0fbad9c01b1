package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;

class InterruptedRunAdvisorTest {

    record Job(AtomicInteger attempts) implements Runnable {
        @Override
        @OncePerCluster
        public void run() {
            attempts.incrementAndGet();
            JobRun.current().interrupt();
            Thread.interrupted();
        }
    }

    @Test
    void outerAdviceCannotRepeatAnInterruptedRun() {
        AtomicInteger attempts = new AtomicInteger();
        Runnable job = (Runnable) new ProxyFactory(new Job(attempts)).getProxy();
        InterruptedRunAdvisor.addTo(job);

        new JobRun(new ScheduledRun("job", Instant.EPOCH, 1), new OpenJobs().gate()).elsewhere(Runnable::run, () -> {
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(job::run).hasCauseInstanceOf(InterruptedException.class);
            }
        });

        assertThat(attempts).hasValue(1);
    }
}
