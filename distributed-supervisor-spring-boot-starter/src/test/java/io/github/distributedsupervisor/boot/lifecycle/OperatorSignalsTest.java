package io.github.distributedsupervisor.boot.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** The meters and the log say what has happened. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class OperatorSignalsTest {

    @RegisterExtension
    final Applications applications = new Applications();

    interface Lamp {
        void rollBack();

        void remindAtOnce();
    }

    @Component
    @Scope("prototype")
    @SupervisedEntity("lamp")
    static class LampEntity extends EntityChild<Integer> implements Lamp {

        LampEntity() {
            super(0);
        }

        @Override
        @Transactional
        public void rollBack() {
            TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
        }

        @Override
        public void remindAtOnce() {
            context().remind("now", Instant.MIN);
        }

        @Override
        public void onSchedule(Due due) {}
    }

    record Switched(String id) {}

    static class Undoing {

        @Transactional
        @DurableEventListener("undoing")
        public void on(Switched event) {
            TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
        }
    }

    @Import({LampEntity.class, Undoing.class})
    static class House {}

    private static List<String> errorsOf(MeterRegistry meters, String type) {
        return meters.find("distributed.supervisor.process").tags("child.type", type).timers().stream()
                .map(timer -> timer.getId().getTag("error"))
                .toList();
    }

    @Test
    void anAttemptThatAsksForARollbackCountsAsAnError() {
        ConfigurableApplicationContext node = applications.start(House.class);
        MeterRegistry meters = node.getBean(MeterRegistry.class);

        node.publishEvent(new Switched("1"));
        node.getBean(DistributedSupervisor.class).messages().to(Lamp.class, "1").rollBack();

        await().until(() -> !errorsOf(meters, "undoing").isEmpty()
                && !errorsOf(meters, "lamp").isEmpty());
        assertThat(errorsOf(meters, "undoing")).containsOnly("RollbackOnlyException");
        assertThat(errorsOf(meters, "lamp")).containsOnly("RollbackOnlyException");
    }

    @Test
    void aReminderForTheEarliestTimeHasNoDelay(CapturedOutput output) {
        ConfigurableApplicationContext node = applications.start(House.class);
        MeterRegistry meters = node.getBean(MeterRegistry.class);

        node.getBean(DistributedSupervisor.class).entity(Lamp.class, "1").remindAtOnce();

        await().until(() -> meters.find("distributed.supervisor.child.runs").timers().stream()
                .anyMatch(timer -> timer.count() > 0));
        node.close();
        assertThat(output).doesNotContain("overflow");
    }

    @Test
    void aStandbyNamesTheOtherVersionOfHazelcast(CapturedOutput output) {
        ConfigurableApplicationContext active = applications.start(House.class);
        // the statement that renews the row leaves this column alone
        active.getBean(JdbcTemplate.class).update("update supervisor_member set hazelcast_name = 'house-hz5.1'");

        applications.start(House.class, "distributed-supervisor.cluster.port=" + (applications.port() + 5));

        await().untilAsserted(() -> assertThat(output)
                .containsPattern("is a standby: .*, because they have Hazelcast 5\\.1 and this node has 5\\.\\d"));
    }
}
