package com.example.accounts;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An outside effect, for which the log stands in. It runs only after the booking has committed, and at least once. */
@Durable(transactional = true)
@SupervisedChild(value = Notifications.TYPE, onDemand = true, expireAfter = "${accounts.notifications.expire-after:1m}")
class NotificationsChild implements Notifications, Child {

    private static final Logger LOGGER = LoggerFactory.getLogger(NotificationsChild.class);

    @SuppressWarnings("NullAway.Init") // onStart comes first
    private ChildContext context;

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    /** A mail provider would get the id of the message as an idempotency key, because each attempt has the same. */
    @Override
    public void moneyHasArrived(String from, long amount) {
        LOGGER.info("To {}: {} has sent you {} cents (message {})", context.id(), from, amount, context.messageId());
    }
}
