package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

@Durable(transactional = true)
@SupervisedChild(value = "account", onDemand = true, answers = AccountChild.Refused.class)
class AccountChild implements Account, Child, Stateful<String> {

    /** An answer for which Spring rolls back. */
    static final class Refused extends RuntimeException {}

    private final Bookings bookings;
    private final Services services;
    private long balance;
    private ChildContext context;

    AccountChild(Bookings bookings, Services services) {
        this.bookings = bookings;
        this.services = services;
    }

    /** A text, so that SQL can find it in the child's row. */
    static String stateWith(long balance) {
        return "balance=" + balance + ";";
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    private long book(String request, long amount) {
        bookings.save(new Booking(context.id(), request, amount));
        balance += amount;
        services.runStep(request, context);
        return balance;
    }

    @Override
    @Transactional
    public long deposit(String request, long amount) {
        return book(request, amount);
    }

    @Override
    @Transactional
    public long depositWithoutReceipt(String request, long amount) {
        return book(request, amount);
    }

    @Override
    @Transactional
    public void credit(String request, long amount) {
        book(request, amount);
    }

    @Override
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public long depositSerializably(String request, long amount) {
        return book(request, amount);
    }

    @Override
    @Transactional(timeout = 2)
    public long depositWithinTwoSeconds(String request, long amount) {
        return book(request, amount);
    }

    @Override
    @jakarta.transaction.Transactional
    public long depositWithJakarta(String request, long amount) {
        return book(request, amount);
    }

    @Override
    public long depositWithAnnotatedInterface(String request, long amount) {
        return book(request, amount);
    }

    @Override
    @Transactional(readOnly = true)
    public long depositReadOnly(String request, long amount) {
        services.jdbc()
                .sql("insert into booking values (gen_random_uuid(), ?, ?, ?)")
                .params(context.id(), request, amount)
                .update();
        balance += amount;
        return balance;
    }

    @Override
    public long depositThroughService(String request, long amount) {
        services.inTransaction(() -> bookings.save(new Booking(context.id(), request, amount)));
        balance += amount;
        return balance;
    }

    @Override
    @Transactional(readOnly = true)
    public long sumOfBookings() {
        return services.sumOfBookings(context.id());
    }

    @Override
    public long balance() {
        return balance;
    }

    @Override
    public String captureState() {
        return stateWith(balance);
    }

    @Override
    public void restoreState(String saved) {
        balance = Long.parseLong(saved.replaceAll("[^-0-9]", ""));
    }
}
