package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.RequestKey;

/** An account that pays others by durable messages. Each change also inserts a row into the table {@code booking}. */
public interface Purse {

    String TYPE = "purse";

    int COUNT = 100;

    long transfer(@RequestKey String key, long amount);

    /** Transfers all that it has, and terminates. The next call or message creates it again. */
    long close(@RequestKey String key);

    void receive(String key, long amount);

    long total();

    /** The id of the purse that gets this transfer. */
    static String receiverOf(String key) {
        return Integer.toString(Math.floorMod(key.hashCode(), COUNT));
    }
}
