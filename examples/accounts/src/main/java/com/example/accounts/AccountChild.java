package com.example.accounts;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Transactional;

/** Keeps the ledger of one account, and delivers its outbox. Each booking commits together with the ledger. */
@Durable(transactional = true)
@SupervisedChild(
        value = Account.TYPE,
        onDemand = true,
        passivateAfter = "${accounts.passivate-after:2m}",
        answers = InsufficientFundsException.class)
class AccountChild implements Account, Child, Stateful<Ledger> {

    private static final String OUTBOX = "outbox";
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Bookings bookings;
    private final Set<String> awaitedReceivers = new HashSet<>();
    private Ledger ledger = new Ledger();
    private boolean reminderIsSet;

    @SuppressWarnings("NullAway.Init") // onStart comes first
    private ChildContext context;

    AccountChild(Bookings bookings) {
        this.bookings = bookings;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    @Transactional
    public Statement open() {
        if (ledger.open()) {
            book(0); // so that an empty account is listed too
        }
        return statement();
    }

    @Override
    public Statement statement() {
        return new Statement(context.id(), ledger.balance(), ledger.underWay());
    }

    @Override
    @Transactional
    public long deposit(@Nullable String key, long amount) {
        book(amount);
        return ledger.deposit(amount);
    }

    @Override
    @Transactional // the booking, the ledger, the reminder and the receipt of the key commit together
    public long transfer(String key, String to, long amount) {
        long left = ledger.pay(to, amount);
        book(-amount);
        if (!reminderIsSet) {
            context.remind(OUTBOX, Duration.ZERO);
            reminderIsSet = true;
        }
        return left;
    }

    @Override
    @Transactional
    public void receive(String from, List<Payment> payments) {
        for (Payment payment : payments) {
            if (ledger.receive(from, payment)) {
                book(payment.amount());
            }
        }
    }

    private void book(long amount) {
        bookings.save(new Booking(context.id(), amount));
    }

    /** Has no transaction, because it calls other accounts. All payments that it finds are committed. */
    @Override
    public void onSchedule(Due due) {
        ledger.outboxByReceiver().forEach(this::send);
        reminderIsSet = ledger.underWay() > 0;
        if (reminderIsSet) {
            context.remind(OUTBOX, INTERVAL);
        }
    }

    private void send(String to, List<Payment> payments) {
        if (awaitedReceivers.add(to)) {
            Account receiver = context.supervisor().entity(TYPE, to, Account.class);
            receiver.receive(context.id(), payments);
            context.consume(
                    receiver.lastReceived(context.id()),
                    number -> {
                        awaitedReceivers.remove(to);
                        ledger.confirm(to, number);
                    },
                    failure -> awaitedReceivers.remove(to)); // the next reminder sends them again
        }
    }

    @Override
    public CompletableFuture<Long> lastReceived(String from) {
        return CompletableFuture.completedFuture(ledger.lastReceived(from));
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
