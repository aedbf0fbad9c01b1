package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.simulation.TurnReferee.Turn;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A durable child, written as an application would write it. Its state and its answers are the number of a {@link
 * Turn}, so the referee can tell exactly which turn was saved.
 */
@Durable
class Account implements Child, Stateful<Long>, AccountCalls, AccountMessages {

    /** Begins with an on-demand type. */
    static final String NAME = SimulatedClients.ENTITY_TYPE + ":account";

    static final String REMINDER = "interest";

    /** Knows only numbers, the argument of a durable message, and the empty list of arguments. */
    static final MessageCodec CODEC = new MessageCodec() {
        @Override
        public byte[] encode(@Nullable Object value) {
            if (value instanceof Object[] arguments && arguments.length == 1 && arguments[0] instanceof Integer) {
                return ("#" + arguments[0]).getBytes(StandardCharsets.UTF_8);
            }
            return value instanceof Long number ? number.toString().getBytes(StandardCharsets.UTF_8) : new byte[0];
        }

        @Override
        public @Nullable Object decode(byte[] bytes) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            if (text.startsWith("#")) {
                return new Object[] {Integer.valueOf(text.substring(1))};
            }
            return text.isEmpty() ? null : Long.valueOf(text);
        }
    };

    private final Simulation simulation;
    private final TurnReferee referee;
    private final SimulatedProcess process;
    private ChildContext context;
    private Turn last;

    /** @param first the turn that it continues unless it gets a state */
    Account(Simulation simulation, SimulatedProcess process, Turn first) {
        this.simulation = simulation;
        this.referee = simulation.referee.turns;
        this.process = process;
        this.last = first;
    }

    /** Each of its turns also inserts itself into the {@link SimulatedTable}. */
    @Durable(transactional = true)
    static final class Transactional extends Account {
        Transactional(Simulation simulation, SimulatedProcess process, Turn first) {
            super(simulation, process, first);
        }
    }

    static Account of(Simulation simulation, SimulatedProcess process, Turn first) {
        return simulation.transactional
                ? new Transactional(simulation, process, first)
                : new Account(simulation, process, first);
    }

    Turn lastTurn() {
        return last;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    public long add(String key, long remindAfter) {
        begin(key);
        if (remindAfter == CANCEL) {
            context.cancelReminder(REMINDER);
            last.due = null;
        } else if (remindAfter != KEEP) {
            remind(remindAfter);
        }
        return end();
    }

    @Override
    public long close(String key) {
        begin(key);
        context.terminate();
        last.closes();
        return end();
    }

    @Override
    public long read() {
        return last.number;
    }

    /** Some messages end the account, and some make it send one to itself. */
    @Override
    public void receive(int number) {
        begin(null);
        simulation.messages.referee.receives(last, number);
        if (!simulation.calm() && simulation.chance(15)) {
            simulation.messages.referee.isToItself(process.node().messages.sendOrThrow());
        }
        if (!simulation.calm() && simulation.chance(10)) {
            context.terminate();
            last.closes();
        }
        end();
    }

    @Override
    public void onSchedule(Due due) {
        referee.reminded(process, last, due.scheduledFor().toEpochMilli());
        begin(null);
        last.due = null;
        if (!simulation.calm() && simulation.chance(20)) {
            remind(simulation.between(0, 500));
        }
        end();
    }

    private void begin(@Nullable String key) {
        Instant seen = context.reminders().get(REMINDER);
        last = referee.takes(process, last, key, seen == null ? null : seen.toEpochMilli());
    }

    private void remind(long millis) {
        Instant due = context.now().plusMillis(millis);
        context.remind(REMINDER, due);
        last.due = due.toEpochMilli();
    }

    /** Sometimes crashes after all its changes, in either way. */
    private long end() {
        if (simulation.crashes(NAME, 6)) {
            last.crashed = true;
            if (simulation.chance(50)) {
                throw new Simulation.Violation("as told");
            }
            context.stopAbnormally("as told");
        }
        simulation.trace(process, "takes", last);
        return last.number;
    }

    @Override
    public Long captureState() {
        return last.number;
    }

    @Override
    public void restoreState(Long state) {
        last = Objects.requireNonNull(referee.turn(state));
    }
}
