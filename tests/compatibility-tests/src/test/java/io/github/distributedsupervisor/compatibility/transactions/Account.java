package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.RequestKey;
import org.springframework.transaction.annotation.Transactional;

/** Each method with an amount books it, adds it to the balance, and then runs the step that a test has set for its request. */
interface Account {

    long deposit(@RequestKey String request, long amount);

    long depositWithoutReceipt(String request, long amount);

    @Cast
    void credit(String request, long amount);

    long depositSerializably(@RequestKey String request, long amount);

    long depositWithinTwoSeconds(@RequestKey String request, long amount);

    long depositWithJakarta(@RequestKey String request, long amount);

    @Transactional
    long depositWithAnnotatedInterface(@RequestKey String request, long amount);

    long depositReadOnly(@RequestKey String request, long amount);

    long depositThroughService(@RequestKey String request, long amount);

    /** Reads the table in a read-only transaction. */
    long sumOfBookings();

    long balance();
}
