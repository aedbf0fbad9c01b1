package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Writes a note from each kind of its code. */
interface Basket {

    void fill(String how);

    @Durable(transactional = true)
    @SupervisedChild(value = "cart", onDemand = true)
    class BasketChild implements Basket, Child {

        private final JdbcTemplate jdbc;
        private ChildContext context;

        BasketChild(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            note("constructor");
        }

        private void note(String text) {
            jdbc.update("insert into note values ('basket', ?)", text);
        }

        @Override
        public void onStart(ChildContext started) {
            context = started;
            note("onStart");
        }

        @Override
        @Transactional(Office.JPA)
        public void fill(String how) {
            note(how);
            if (how.equals("message")) {
                context.schedule(Duration.ZERO, () -> {
                    note("timer");
                    context.remind("reminder", Duration.ZERO);
                });
            }
        }

        @Override
        @Transactional(Office.JPA)
        public void onSchedule(Due due) {
            note(due.name());
            context.terminate();
        }

        @Override
        public void onStop(StopReason reason) {
            note("onStop");
        }
    }
}
