package io.github.distributedsupervisor.boot.guide;

import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.time.Duration;

@SupervisedEntity("seat")
class SeatChild extends EntityChild<SeatChild.State> implements Seat {

    record State(boolean taken) {}

    SeatChild() {
        super(new State(false));
    }

    @Override
    public void reserve() {
        setState(new State(true));
        context().remind("unpaid", Duration.ofMinutes(15));
    }

    @Override
    public void pay() {
        context().cancelReminder("unpaid");
    }

    @Override
    public void onSchedule(Due due) { // due.name() is "unpaid"
        setState(new State(false));
    }

    @Override
    public boolean isTaken() {
        return state().taken();
    }
}
