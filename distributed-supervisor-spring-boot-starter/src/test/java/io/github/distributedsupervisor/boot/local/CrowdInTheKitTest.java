package io.github.distributedsupervisor.boot.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Profile;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;

/** Counts the bytes that the test's thread allocates, because that thread looks for the work of all children. */
@DirtiesContext
@ActiveProfiles("crowd")
@AutoConfigureTestSupervisor
@SpringBootTest(classes = CrowdInTheKitTest.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class CrowdInTheKitTest {

    private static final int CROWD = 2_000;

    @Profile("crowd")
    @EnableAutoConfiguration
    static class Application {}

    interface Guest {
        void visit();
    }

    @Profile("crowd")
    @SupervisedEntity("guest")
    static class GuestChild extends EntityChild<Integer> implements Guest {

        GuestChild() {
            super(0);
        }

        @Override
        public void visit() {
            setState(state() + 1);
            context().remind("leave", Duration.ofDays(1));
        }

        @Override
        public void onSchedule(Due due) {
            setState(0);
        }
    }

    @Autowired
    DistributedSupervisor supervisor;

    @Test
    void aCallCostsTheSameBesideManyEntitiesWithReminders() {
        Guest guest = supervisor.entity(Guest.class, "measured");
        long alone = bytesOf(guest::visit);

        IntStream.range(0, CROWD)
                .forEach(i -> supervisor.entity(Guest.class, "" + i).visit());

        assertThat(bytesOf(guest::visit)).isLessThan(alone + CROWD);
    }

    /** The least of several runs, because the first ones load classes. */
    private static long bytesOf(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int run = 0; run < 20; run++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            work.run();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }
}
