package com.example.accounts;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Transactional;

/** Keeps the ledger of one account. Each booking commits together with the ledger. */
@Durable(transactional = true)
@SupervisedChild(
        value = Account.TYPE,
        onDemand = true,
        passivateAfter = "${accounts.passivate-after:2m}",
        answers = InsufficientFundsException.class)
class AccountChild implements Account, Child, Stateful<Ledger> {

    private final Bookings bookings;

    private Ledger ledger = new Ledger();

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
        return new Statement(context.id(), ledger.balance());
    }

    @Override
    @Transactional
    public long deposit(@Nullable String key, long amount) {
        book(amount);
        return ledger.deposit(amount);
    }

    @Override
    @Transactional // the booking, the ledger, the message and the receipt of the key commit together
    public long transfer(String key, String to, long amount) {
        long left = ledger.withdraw(amount);
        book(-amount);
        context.supervisor().messages().to(TYPE, to, Account.class).receive(context.id(), amount);
        return left;
    }

    @Override
    @Transactional
    public void receive(String from, long amount) {
        ledger.deposit(amount);
        book(amount);
        context.supervisor()
                .messages()
                .to(Notifications.TYPE, context.id(), Notifications.class)
                .moneyHasArrived(from, amount);
    }

    private void book(long amount) {
        bookings.save(new Booking(context.id(), amount));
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
