package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.Deposits.Account;

/** Accounts, as one contestant of {@link WorkBenchmark} keeps them. */
interface Accounts {

    /** Each deposit inserts a booking and saves the balance. A large account also saves {@link Books#NOTES}. */
    Account account(int number, boolean large);

    /** Raises the balance of a wallet, unless it has a receipt for this key. */
    void pay(String wallet, String key);

    /** Gives a wallet that has one receipt this many more. */
    void copyReceipt(String wallet, int copies);
}
