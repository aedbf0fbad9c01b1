package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import java.time.Duration;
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
