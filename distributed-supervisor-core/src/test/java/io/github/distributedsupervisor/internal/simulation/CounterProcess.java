package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import org.jspecify.annotations.Nullable;

/** An instance of the entity that {@link CounterCallers} call. Its state and its answers are the number of its last turn. */
final class CounterProcess extends TurnProcess {

    static final String TYPE = "counter";
    static final String NAME = TYPE + ":1";

    /** Its methods. Each gets the number of its call. */
    interface Calls {
        long plain(long call);

        @Once
        long once(long call);

        long read(long call);
    }

    @Durable
    final class Counter implements Child, Stateful<Long>, Calls {

        private long turn;

        @Override
        public long plain(long call) {
            turn = simulation.counter.referee.runs(CounterProcess.this, turn, call);
            return turn;
        }

        @Override
        public long once(long call) {
            return plain(call);
        }

        @Override
        public long read(long call) {
            return turn;
        }

        @Override
        public Long captureState() {
            return turn;
        }

        @Override
        public void restoreState(Long state) {
            turn = state;
        }
    }

    CounterProcess(ChildRecord record, Mailbox mailbox, SimulatedNode node, Simulation simulation) {
        super(record, mailbox, node, simulation);
    }

    @Override
    public Child make() {
        return new Counter();
    }

    @Override
    void begins(byte @Nullable [] state, ProcessOwner owner) {
        instance.start(state, owner, () -> node().after(0, this::handle));
    }

    @Override
    void handleMessage() {
        if (instance.hasMessage()) {
            simulation.referee.handles(this);
            takeNow(instance.nextTurn());
        }
    }

    @Override
    public void mergeState(byte[] other, byte @Nullable [] common) {
        simulation.broken("an entity that follows its row is to merge a state: " + this);
    }
}
