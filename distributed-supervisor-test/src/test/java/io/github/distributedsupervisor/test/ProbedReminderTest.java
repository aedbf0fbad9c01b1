package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildReplyException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ProbedReminderTest {

    interface Order {
        void payAndCrash();

        boolean ships();
    }

    @Durable
    static class OrderChild implements Order, Child, Stateful<Boolean> {
        private ChildContext context;
        private boolean paid;

        @Override
        public void onStart(ChildContext given) {
            context = given;
        }

        @Override
        public void payAndCrash() {
            paid = true;
            context.remind("ship", Duration.ofHours(1));
            throw new IllegalStateException("told to");
        }

        @Override
        public boolean ships() {
            return context.reminders().containsKey("ship");
        }

        @Override
        public Boolean captureState() {
            return paid;
        }

        @Override
        public void restoreState(Boolean state) {
            paid = state;
        }
    }

    @Durable
    static class Dunning implements Child, Stateful<Integer> {
        private final Queue<Exception> failures;
        private int sent;

        Dunning(Queue<Exception> failures) {
            this.failures = failures;
        }

        @Override
        public void onStart(ChildContext context) {
            if (sent == 0) {
                context.remind("dun", Duration.ofHours(1));
            }
        }

        @Override
        public void onSchedule(Due due) throws Exception {
            sent++;
            if (!failures.isEmpty()) {
                throw failures.remove();
            }
        }

        @Override
        public Integer captureState() {
            return sent;
        }

        @Override
        public void restoreState(Integer state) {
            sent = state;
        }
    }

    interface Calendar {
        void plan(int reminders);
    }

    @SupervisedEntity("calendar")
    static class CalendarChild extends EntityChild<Integer> implements Calendar {
        CalendarChild() {
            super(0);
        }

        @Override
        public void plan(int reminders) {
            for (int i = 0; i < reminders; i++) {
                context().remind("r" + i, Duration.ofDays(1));
            }
        }
    }

    @Test
    void theCallerCatchesTooManyRemindersAsAnIllegalState() {
        Calendar calendar = ChildProbe.of(CalendarChild.class).start().as(Calendar.class);

        assertThatThrownBy(() -> calendar.plan(10_001))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Send delayed messages instead");
    }

    @Test
    void aWorkersReminderRollsBackAndIsRetriedAfterCheckedExceptions() {
        Queue<Exception> failures = new ArrayDeque<>(
                List.of(new IOException("down"), new InterruptedException(), new InterruptedException()));
        ChildProbe<Dunning> probe =
                ChildProbe.of(Dunning.class, any -> new Dunning(failures)).start();

        probe.advance(Duration.ofMinutes(90));

        assertThat(failures).isEmpty();
        assertThat(probe.child().sent).isOne();
        assertThat(probe.restarts()).isZero();
    }

    @Test
    void aReplyExceptionEndsAWorkersReminder() {
        Queue<Exception> failures = new ArrayDeque<>(List.of(new ChildReplyException("paid"), new IOException()));

        ChildProbe.of(Dunning.class, any -> new Dunning(failures)).start().advance(Duration.ofMinutes(90));

        assertThat(failures).hasSize(1);
    }

    @Test
    void aCrashTakesBackAReminder() {
        assertThat(shipsAfterCrash(ChildProbe.of(OrderChild.class))).isFalse();
    }

    private static boolean shipsAfterCrash(ChildProbe<OrderChild> probe) {
        probe.start();
        assertThatThrownBy(probe.as(Order.class)::payAndCrash).isInstanceOf(ChildInvocationException.class);
        return probe.as(Order.class).ships();
    }
}
