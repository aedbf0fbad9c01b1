package io.github.distributedsupervisor.boot.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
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

    /** Without any crowd, the bytes of a listener's deliveries differ by up to half of this. */
    private static final long FURTHER_READS = 60_000;

    @Profile("crowd")
    @EnableAutoConfiguration
    static class Application {

        @DurableEventListener("invitations")
        public void on(Invitation event) {}

        @DurableEventListener(value = "replies", key = "#event.guest")
        public void on(Reply event) {}
    }

    record Invitation(String guest) {}

    record Reply(String guest) {}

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

    @Autowired
    TestSupervisor kit;

    @Test
    void aCallCostsTheSameBesideManyEntitiesWithReminders() {
        Guest guest = supervisor.entity(Guest.class, "measured");
        long alone = bytesOf(guest::visit);

        IntStream.range(0, CROWD)
                .forEach(i -> supervisor.entity(Guest.class, "" + i).visit());

        assertThat(bytesOf(guest::visit)).isLessThan(alone + CROWD);
    }

    @Test
    void deliveriesAndOperationsCostTheSameBesideManyEntitiesAndMessages() {
        Map<String, Runnable> uses = uses();
        IntStream.range(0, ChildQuery.ALL.limit() + 1).forEach(i -> invite("few-" + i));
        Map<String, Long> alone = new HashMap<>();
        uses.forEach((name, use) -> alone.put(name, bytesOf(use)));

        IntStream.range(0, CROWD).forEach(i -> invite("many-" + i));

        // a copy of a list takes four bytes for each element
        assertSoftly(softly -> uses.forEach((name, use) -> softly.assertThat(bytesOf(use) - alone.get(name))
                .as(name)
                .isLessThan(3L * CROWD + (name.equals("events") ? FURTHER_READS : 0))));
    }

    private void invite(String guest) {
        supervisor.entity(Guest.class, guest).visit();
        supervisor.messages().after(Duration.ofDays(1)).to(Guest.class, guest).visit();
        supervisor.events().named(guest).after(Duration.ofDays(1)).publish(new Reply(guest));
    }

    private Map<String, Runnable> uses() {
        SupervisorOperations operations = supervisor.operations();
        Map<String, Runnable> uses = new LinkedHashMap<>();
        uses.put("message", () -> {
            supervisor.messages().to(Guest.class, "measured").visit();
            kit.deliver();
        });
        uses.put("events", () -> {
            supervisor.events().publish(new Invitation("measured"));
            supervisor.events().named("now").publish(new Reply("measured"));
            kit.deliver();
        });
        uses.put("cancellation", () -> {
            supervisor.events().named("later").after(Duration.ofDays(1)).publish(new Reply("measured"));
            supervisor.events().cancel("later");
        });
        uses.put("advance", () -> kit.advance(Duration.ofMillis(1)));
        uses.put("purge", () -> {
            supervisor.entity(Guest.class, "purged").visit();
            assertThat(operations.purge("guest:purged")).isTrue();
        });
        uses.put("overview", () -> assertThat(operations.overview()).isNotNull());
        uses.put(
                "page",
                () -> assertThat(operations.children(ChildQuery.ALL).after()).isNotNull());
        uses.put(
                "prefix",
                () -> assertThat(operations
                                .children(ChildQuery.ALL.prefix("guest:few-1"))
                                .total())
                        .isEqualTo(11));
        uses.put(
                "backlog",
                () -> assertThat(operations.messages().backlog().delayed()).isPositive());
        uses.put(
                "backlog of one",
                () -> assertThat(operations
                                .messages()
                                .backlogOf("replies:events")
                                .delayed())
                        .isPositive());
        return uses;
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
