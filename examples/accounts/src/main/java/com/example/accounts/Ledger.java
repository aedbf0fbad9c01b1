package com.example.accounts;

import com.example.accounts.Account.Payment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The state of an account. It is saved as a whole, so money is always either in the balance or in the outbox. */
final class Ledger {

    private final List<Payment> outbox = new ArrayList<>();
    private final Map<String, Long> lastReceived = new HashMap<>();
    private long lastSent;
    private long balance;
    private boolean opened;

    /** Returns whether the account is new. */
    boolean open() {
        boolean isNew = !opened;
        opened = true;
        return isNew;
    }

    long balance() {
        return balance;
    }

    long underWay() {
        return outbox.stream().mapToLong(Payment::amount).sum();
    }

    long deposit(long amount) {
        balance = Math.addExact(balance, amount);
        return balance;
    }

    long pay(String to, long amount) {
        if (amount > balance) {
            throw new InsufficientFundsException();
        }
        outbox.add(new Payment(++lastSent, to, amount));
        balance -= amount;
        return balance;
    }

    Map<String, List<Payment>> outboxByReceiver() {
        return outbox.stream().collect(Collectors.groupingBy(Payment::to));
    }

    void confirm(String to, long lastNumber) {
        outbox.removeIf(payment -> payment.to().equals(to) && payment.number() <= lastNumber);
    }

    long lastReceived(String from) {
        return lastReceived.getOrDefault(from, 0L);
    }

    /** Returns whether the payment is new. A sender repeats its payments until they are confirmed. */
    boolean receive(String from, Payment payment) {
        if (payment.number() <= lastReceived(from)) {
            return false;
        }
        deposit(payment.amount());
        lastReceived.put(from, payment.number());
        return true;
    }
}
