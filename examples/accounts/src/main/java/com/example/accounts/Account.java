package com.example.accounts;

import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import org.jspecify.annotations.Nullable;

/** An account. All amounts are in cents. */
interface Account {

    record Statement(String id, long balance) {}

    /** Does nothing if the account is open already. */
    Statement open();

    Statement statement();

    /** Returns the new balance. Without a key, the library repeats a lost call, but the client must not. */
    @Once
    long deposit(@RequestKey @Nullable String key, long amount);

    /** Returns the new balance. The other account gets the money a moment later. */
    long transfer(@RequestKey String key, String to, long amount);

    /** The other half of a transfer, which arrives as a durable message. */
    void receive(String from, long amount);
}
