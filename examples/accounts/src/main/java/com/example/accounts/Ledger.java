package com.example.accounts;

/** The state of an account. */
final class Ledger {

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

    long deposit(long amount) {
        balance = Math.addExact(balance, amount);
        return balance;
    }

    long withdraw(long amount) {
        if (amount > balance) {
            throw new InsufficientFundsException();
        }
        balance -= amount;
        return balance;
    }
}
