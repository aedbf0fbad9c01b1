package com.example.accounts;

import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** An outside effect, for which the log stands in. It runs only after the booking has committed, and at least once. */
@Component
class Notifications {

    private static final Logger LOGGER = LoggerFactory.getLogger(Notifications.class);

    /** A mail provider would get the id of the event as an idempotency key, because each attempt has the same. */
    @DurableEventListener("notifications")
    void tellOwner(MoneyArrived event) {
        LOGGER.info(
                "To {}: {} has sent you {} cents (event {})",
                event.account(),
                event.from(),
                event.amount(),
                DurableEvent.id());
    }
}
