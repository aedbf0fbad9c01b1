package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.ApplicationEventPublisher;

/** Gives one entity and one listener both failing and healthy work. */
@ConditionalOnBooleanProperty(BookingApplication.WITH_BYSTANDERS)
class ShakyService {

    private static final String LISTENER = "shaky-listener";
    private static final String ID = "1";

    private final DistributedSupervisor supervisor;
    private final ApplicationEventPublisher events;

    record Noted(String text, boolean fails) {}

    ShakyService(DistributedSupervisor supervisor, ApplicationEventPublisher events) {
        this.supervisor = supervisor;
        this.events = events;
    }

    /** Carries out a request, and returns the answer of a valid call to the entity. */
    String answer(String request, String text) {
        switch (request) {
            case "fail" -> beginFailures();
            case "publish" -> events.publishEvent(new Noted(text, false));
            case "discard" ->
                List.of(Shaky.TYPE, LISTENER).forEach(supervisor.operations().messages()::discardAll);
            case "call" -> entity().fail();
            case "read" -> {}
            default -> throw new IllegalArgumentException(request);
        }
        return entity().notes();
    }

    private void beginFailures() {
        entity().setFailingReminder();
        supervisor.messages().to(Shaky.TYPE, ID, Shaky.class).fail();
        events.publishEvent(new Noted("failed", true));
    }

    @DurableEventListener(LISTENER)
    void on(Noted event) {
        if (event.fails()) {
            throw new ArithmeticException("always");
        }
        entity().note(event.text());
    }

    private Shaky entity() {
        return supervisor.entity(Shaky.TYPE, ID, Shaky.class);
    }
}
