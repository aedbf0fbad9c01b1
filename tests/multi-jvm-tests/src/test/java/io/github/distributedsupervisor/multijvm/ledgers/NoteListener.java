package io.github.distributedsupervisor.multijvm.ledgers;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Handles the events of each ledger in order. */
@Component
class NoteListener {

    private final Entries entries;

    NoteListener(Entries entries) {
        this.entries = entries;
    }

    @Transactional
    @DurableEventListener(value = "notes", key = "#event.ledger")
    void on(Note event) {
        if (entries.hasObstacle(event)) {
            throw RetryLaterException.after(Duration.ofSeconds(4), "the test holds it back");
        }
        entries.arrived(event, event.ledger(), 0);
    }
}
