package com.example.accounts;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An account. All amounts are in cents. */
interface Account {

    String TYPE = "account";

    /** What an account has, and how much of what it has sent is not confirmed yet. */
    record Statement(String id, long balance, long underWay) {}

    /** A transfer on its way. Each sender numbers its payments in order. */
    record Payment(long number, String to, long amount) {}

    /** Does nothing if the account is open already. */
    Statement open();

    Statement statement();

    /** Returns the new balance. Without a key, the library repeats a lost call, but the client must not. */
    @Once
    long deposit(@RequestKey @Nullable String key, long amount);

    /** Returns the new balance. The other account gets the money a moment later. */
    long transfer(@RequestKey String key, String to, long amount);

    /** Takes payments, oldest first. The sender does not wait, because two accounts may pay each other at the same time. */
    @Cast
    void receive(String from, List<Payment> payments);

    /** Returns the number of the last payment that is booked from this sender, or 0. */
    CompletableFuture<Long> lastReceived(String from);
}
