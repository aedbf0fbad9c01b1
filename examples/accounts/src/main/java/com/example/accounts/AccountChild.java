package com.example.accounts;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.transaction.annotation.Transactional;

/** Keeps the ledger of one account. Each booking commits together with the ledger. */
@SupervisedEntity(value = "account", passivateAfter = "${accounts.passivate-after:2m}")
class AccountChild extends EntityChild<Ledger> implements Account {

    private final Bookings bookings;
    private final ApplicationEventPublisher events;

    AccountChild(Bookings bookings, ApplicationEventPublisher events) {
        super(new Ledger());
        this.bookings = bookings;
        this.events = events;
    }

    @Override
    @Transactional
    public Statement open() {
        if (state().open()) {
            book(0); // so that an empty account is listed too
        }
        return statement();
    }

    @Override
    public Statement statement() {
        return new Statement(id(), state().balance());
    }

    @Override
    @Transactional
    public long deposit(@Nullable String key, long amount) {
        book(amount);
        return state().deposit(amount);
    }

    @Override
    @Transactional // the booking, the ledger, the message and the receipt of the key commit together
    public long transfer(String key, String to, long amount) {
        long left = state().withdraw(amount);
        book(-amount);
        messages().to(Account.class, to).receive(id(), amount);
        return left;
    }

    @Override
    @Transactional
    public void receive(String from, long amount) {
        state().deposit(amount);
        book(amount);
        events.publishEvent(new MoneyArrived(id(), from, amount));
    }

    private void book(long amount) {
        bookings.save(new Booking(id(), amount));
    }
}
