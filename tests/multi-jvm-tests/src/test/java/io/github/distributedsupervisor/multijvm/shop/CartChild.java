package io.github.distributedsupervisor.multijvm.shop;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.multijvm.faults.WitnessFile;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Numbers its orders from its state, so a lost or stale state repeats a number. */
@SupervisedEntity(value = "cart", passivateAfter = "30m", expireAfter = "30d")
class CartChild extends EntityChild<CartChild.State> implements Cart {

    private final JdbcTemplate sql;
    private final ApplicationEventPublisher events;
    private final Gates gates;
    private final WitnessFile witness;

    record State(int articles, int orders, int visits) {}

    record OrderPlaced(String cart, String key) {}

    CartChild(JdbcTemplate sql, ApplicationEventPublisher events, Gates gates, WitnessFile witness) {
        super(new State(0, 0, 0));
        this.sql = sql;
        this.events = events;
        this.gates = gates;
        this.witness = witness;
    }

    @Override
    public void onStart(ChildContext context) throws Exception {
        super.onStart(context);
        log(WitnessLog.Event.START);
    }

    @Override
    public int add() {
        log(WitnessLog.Event.CALL);
        setState(new State(state().articles() + 1, state().orders(), state().visits()));
        return state().articles();
    }

    @Override
    @Transactional
    public void checkOut(String key) {
        logCall(key);
        setState(new State(0, state().orders() + 1, state().visits()));
        gates.pass(id(), () -> sql.update("insert into orders values (?, ?, ?)", key, id(), state().orders()));
        events.publishEvent(new OrderPlaced(id(), key));
        messages().to(Stock.class, "tea").reserve(key);
    }

    @Override
    @Transactional(timeout = 10)
    public void checkOutWithTimeout(String key) {
        checkOut(key);
    }

    @Override
    public void askProvider() {
        log(WitnessLog.Event.CALL);
        gates.pass(id(), () -> {});
    }

    @Override
    public int visit(String call) {
        logCall(call);
        setState(new State(state().articles(), state().orders(), state().visits() + 1));
        return state().visits();
    }

    @Override
    @Transactional
    public int visitInTransaction(String call) {
        return visit(call);
    }

    @Override
    public int visitOnce(String call) {
        return visit(call);
    }

    @Override
    public int visits(String call) {
        logCall(call);
        return state().visits();
    }

    @Override
    @Transactional
    public int visitsInTransaction(String call) {
        return visits(call);
    }

    private void logCall(String call) {
        log(WitnessLog.Event.CALL, " " + call);
    }

    private void log(WitnessLog.Event event) {
        log(event, "");
    }

    private void log(WitnessLog.Event event, String detail) {
        witness.write(System.nanoTime(), context().name(), context().incarnation(), event, state().orders(), detail);
    }
}
