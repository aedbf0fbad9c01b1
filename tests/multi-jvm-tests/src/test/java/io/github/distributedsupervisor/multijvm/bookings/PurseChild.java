package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Notes each message in the table {@code sent}, and each delivery as a booking whose request begins with {@code got-}. */
@Durable(transactional = true)
@SupervisedChild(value = Purse.TYPE, onDemand = true, passivateAfter = "2s")
class PurseChild implements Purse, Child, Stateful<Long> {

    private final JdbcTemplate sql;
    private final Traps traps;
    private long total;

    @SuppressWarnings("NullAway.Init") // onStart comes first
    private ChildContext context;

    PurseChild(JdbcTemplate sql, Traps traps) {
        this.sql = sql;
        this.traps = traps;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    @Transactional
    public long transfer(String key, long amount) {
        String receiver = Purse.receiverOf(key);
        if (receiver.equals(context.id()) && Integer.parseInt(receiver) % 4 == 0) {
            receiver = "1"; // this purse ends now and then, and what it has sent to itself would end with it
        }
        sql.update("insert into sent (request, sender, receiver) values (?, ?, ?)", key, context.name(), receiver);
        context.supervisor().messages().to(TYPE, receiver, Purse.class).receive(key, amount);
        book("sender", key, -amount);
        return total;
    }

    @Override
    @Transactional
    public long close(String key) {
        context.terminate();
        return transfer(key, total);
    }

    @Override
    @Transactional
    public void receive(String key, long amount) {
        book("receiver", "got-" + key, amount);
    }

    private void book(String role, String request, long amount) {
        total += amount;
        sql.update(
                "insert into booking (child, request, amount, total) values (?, ?, ?, ?)",
                context.name(),
                request,
                amount,
                total);
        traps.pass(role, context.name(), request);
    }

    @Override
    public long total() {
        return total;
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
