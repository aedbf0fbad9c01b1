package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.jdbc.core.JdbcTemplate;

/** Keeps its total as its state. It only inserts, so no lock of the application keeps two instances apart. */
@Durable(transactional = true)
@SupervisedChild(value = "state", onDemand = true, passivateAfter = "2s", answers = Book.Refusal.class)
class StateChild extends BookChild implements Stateful<Long> {

    StateChild(JdbcTemplate sql, Traps traps) {
        super(sql, traps);
    }

    @Override
    public Long captureState() {
        return total;
    }

    @Override
    public void restoreState(Long saved) {
        total = saved;
    }
}
