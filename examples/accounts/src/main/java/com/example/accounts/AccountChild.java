package com.example.accounts;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the ledger of one account, and delivers its outbox. */
@Durable
@SupervisedChild(
        value = Account.TYPE,
        onDemand = true,
        passivateAfter = "${accounts.passivate-after:2m}",
        answers = InsufficientFundsException.class)
class AccountChild implements Account, Child, Stateful<Ledger> {

    private static final Logger LOG = LoggerFactory.getLogger(AccountChild.class);
    private static final String OUTBOX = "outbox";
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Set<String> awaitedReceivers = new HashSet<>();
    private Ledger ledger = new Ledger();
    private boolean reminderIsSet;

    @SuppressWarnings("NullAway.Init") // onStart comes first
    private ChildContext context;

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    public Statement statement() {
        return new Statement(context.id(), ledger.balance(), ledger.underWay());
    }

    @Override
    public long deposit(@Nullable String key, long amount) {
        return ledger.deposit(amount);
    }

    @Override
    public long transfer(String key, String to, long amount) {
        if (!reminderIsSet) {
            context.remind(OUTBOX, Duration.ZERO); // saved before the payment, so that none is left without a reminder
            reminderIsSet = true;
        }
        return ledger.pay(to, amount);
    }

    @Override
    public void onSchedule(Due due) {
        boolean saved = save();
        if (saved) {
            ledger.outboxByReceiver().forEach(this::send);
        }
        reminderIsSet = !saved || ledger.underWay() > 0;
        if (reminderIsSet) {
            context.remind(OUTBOX, INTERVAL);
        }
    }

    /** A payment may leave only when it is saved. Otherwise a crash could take it back after it has arrived. */
    private boolean save() {
        try {
            return context.checkpoint().isStored();
        } catch (SupervisorException e) {
            LOG.warn("The payments of {} have to wait: {}", context.name(), e.getMessage());
            return false;
        }
    }

    private void send(String to, List<Payment> payments) {
        if (awaitedReceivers.add(to)) {
            context.consume(
                    context.supervisor().entity(TYPE, to, Account.class).receive(context.id(), payments),
                    confirmed -> {
                        awaitedReceivers.remove(to);
                        ledger.confirm(payments);
                    },
                    failure -> awaitedReceivers.remove(to)); // the next reminder sends them again
        }
    }

    @Override
    public CompletableFuture<Void> receive(String from, List<Payment> payments) {
        payments.forEach(payment -> ledger.receive(from, payment));
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Ledger captureState() {
        return ledger;
    }

    @Override
    public void restoreState(Ledger saved) {
        ledger = saved;
    }
}
