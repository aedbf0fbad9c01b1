package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import java.time.Duration;
import org.springframework.transaction.annotation.Transactional;

@SupervisedEntity(Shaky.TYPE)
class ShakyEntity extends EntityChild<String> implements Shaky {

    ShakyEntity() {
        super("notes");
    }

    @Override
    @Transactional
    public void fail() {
        setState("failed");
        throw new ArithmeticException("always");
    }

    @Override
    public void setFailingReminder() {
        context().remind("failing", Duration.ZERO);
    }

    @Override
    public void onSchedule(Due due) {
        fail();
    }

    @Override
    public void note(String text) {
        setState(state() + text);
    }

    @Override
    public String notes() {
        return state();
    }
}
