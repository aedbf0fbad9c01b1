package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.RequestKey;

/** A running total. Each change also inserts a row into the table {@code booking}, and is answered with the new total. */
public interface Book {

    long add(@RequestKey String key, long amount);

    /** Its transaction may last longer than a failover. */
    long addPatiently(@RequestKey String key, long amount);

    /** Holds its connection for 50 ms. */
    long addSlowly(@RequestKey String key, long amount);

    /** Also sets a reminder, which adds 1. */
    long addAndRemind(@RequestKey String key, long amount);

    /** Adds, sets a reminder and terminates. Then it throws a {@link Refusal}, which must take all of that back. */
    long refuse(@RequestKey String key, long amount) throws Refusal;

    /** Subtracts the total and terminates. The next call creates the child again. */
    long settle(@RequestKey String key);

    long total();

    /** Each has a number of its own, which tells a receipt from a second run of the method. */
    final class Refusal extends RuntimeException {

        private static final long serialVersionUID = 1;

        public Refusal(String number) {
            super(number);
        }
    }
}
