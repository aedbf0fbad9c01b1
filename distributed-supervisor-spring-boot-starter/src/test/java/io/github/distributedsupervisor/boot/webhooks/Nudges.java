package io.github.distributedsupervisor.boot.webhooks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.io.IOException;
import java.time.Duration;
import org.springframework.transaction.annotation.Transactional;

/** Nudges a customer who has not set up an endpoint after three days, and gives up quietly. The guide shows these lines. */
class Nudges {

    record Nudge(String customer) {}

    private final DistributedSupervisor supervisor;
    private final Endpoints mails;

    Nudges(DistributedSupervisor supervisor, Endpoints mails) {
        this.supervisor = supervisor;
        this.mails = mails;
    }

    @Transactional
    void signedIn(String id) {
        supervisor.events().named("nudge/" + id).after(Duration.ofDays(3)).publish(new Nudge(id));
    }

    @Transactional
    void addedEndpoint(String id) {
        supervisor.events().cancel("nudge/" + id);
    }

    @DurableEventListener("nudge")
    void nudge(Nudge event) throws Exception {
        try {
            mails.call(event.customer(), DurableEvent.attempt());
        } catch (IOException e) {
            if (!DurableEvent.isLastAttempt()) {
                throw e;
            }
        }
    }
}
