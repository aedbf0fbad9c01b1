package io.github.distributedsupervisor.multijvm.shop;

import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;

/** The entity that requests call. */
public interface Cart {

    /** The id of the cart whose transactions have a timeout. */
    String WITH_TIMEOUT = "0";

    /** Adds an article, and returns how many there are. */
    @Once
    int add();

    /** Saves an order, with an event and a durable message. */
    void checkOut(@RequestKey String key);

    void checkOutWithTimeout(@RequestKey String key);

    /** Waits at the cart's gate, without a transaction. */
    void askProvider();

    /** Counts a visit, and returns how many there were. In all these methods, the name of the call is only logged. */
    int visit(String call);

    int visitInTransaction(String call);

    @Once
    int visitOnce(String call);

    int visits(String call);

    int visitsInTransaction(String call);
}
