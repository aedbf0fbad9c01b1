package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The methods of both kinds of children, which differ in where they keep their total. */
abstract class BookChild implements Book, Child {

    final JdbcTemplate sql;
    private final Traps traps;
    long total;

    @SuppressWarnings("NullAway.Init") // onStart comes first
    ChildContext context;

    BookChild(JdbcTemplate sql, Traps traps) {
        this.sql = sql;
        this.traps = traps;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    @Transactional
    public long add(String key, long amount) {
        boolean hasRows = total > 0;
        book(key, amount);
        if (hasRows) {
            traps.pass(context.name().split(":", -1)[0], context.name(), key);
        }
        return total;
    }

    @Override
    @Transactional(timeout = 300)
    public long addPatiently(String key, long amount) {
        book(key, amount);
        traps.pass("patient", context.name(), key);
        return total;
    }

    @Override
    @Transactional
    public long addSlowly(String key, long amount) {
        sql.execute(BookingSql.ofNode().pause());
        return book(key, amount);
    }

    @Override
    @Transactional
    public long addAndRemind(String key, long amount) {
        context.remind(key, Duration.ofMillis(amount * 30));
        return book(key, amount);
    }

    @Override
    @Transactional
    public void onSchedule(Due due) {
        book("after-" + due.name(), 1);
    }

    @Override
    @Transactional
    public long refuse(String key, long amount) {
        book(key, amount);
        context.remind(key, Duration.ZERO);
        context.terminate();
        throw new Refusal(Long.toString(ThreadLocalRandom.current().nextLong()));
    }

    @Override
    @Transactional
    public long settle(String key) {
        context.terminate();
        return book(key, -total);
    }

    @Override
    public long total() {
        return total;
    }

    /** Changes the field first, so that a failed statement leaves an instance that must not go on. */
    long book(String key, long amount) {
        total += amount;
        sql.update(
                "insert into booking (child, request, amount, total) values (?, ?, ?, ?)",
                context.name(),
                key,
                amount,
                total);
        return total;
    }
}
