package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.jdbc.core.JdbcTemplate;

/** Keeps its total in the table {@code balance}, which it reads only when it starts. */
@Durable(transactional = true)
@SupervisedChild(value = "row", onDemand = true, passivateAfter = "2s", answers = Book.Refusal.class)
class RowChild extends BookChild {

    RowChild(JdbcTemplate sql, Traps traps) {
        super(sql, traps);
    }

    @Override
    public void onStart(ChildContext newContext) {
        super.onStart(newContext);
        sql.queryForList("select total from balance where child = ?", Long.class, context.name())
                .forEach(saved -> total = saved);
    }

    @Override
    long book(String key, long amount) {
        super.book(key, amount);
        sql.update(BookingSql.ofNode().saveBalance(), context.name(), total);
        return total;
    }
}
