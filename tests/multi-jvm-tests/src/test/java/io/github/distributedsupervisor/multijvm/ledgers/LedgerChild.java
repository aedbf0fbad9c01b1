package io.github.distributedsupervisor.multijvm.ledgers;

import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.multijvm.ledgers.Note.Kind;
import java.time.Duration;
import org.springframework.transaction.annotation.Transactional;

/** Commits a row of {@link Entries} with each change of its count. */
@SupervisedEntity(value = "ledger", passivateAfter = "3s")
class LedgerChild extends EntityChild<Long> implements Ledger {

    private final Entries entries;

    LedgerChild(Entries entries) {
        super(0L);
        this.entries = entries;
    }

    @Override
    @Transactional
    public long add(Note note) {
        if (note.kind() == Kind.REMIND) {
            context().remind(note.tenant(), Schedule.every(Duration.ofSeconds(note.number())));
        }
        setState(state() + 1);
        entries.arrived(note, id(), state());
        return state();
    }

    @Override
    @Transactional
    public long addOnce(Note note) {
        return add(note);
    }

    @Override
    @Transactional
    public long addWithKey(String key, Note note) {
        return add(note);
    }

    @Override
    @Transactional
    public void addLater(Note note) {
        add(note);
    }

    @Override
    @Transactional
    public void receive(Note note) {
        add(note);
    }

    @Override
    @Transactional
    public void onSchedule(Due due) {
        add(Note.of(Kind.REMINDER, "reminder", due.scheduledFor().toEpochMilli(), due.name(), id()));
    }

    @Override
    public long entries() {
        return state();
    }
}
