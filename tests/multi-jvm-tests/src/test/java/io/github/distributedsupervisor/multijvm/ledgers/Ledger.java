package io.github.distributedsupervisor.multijvm.ledgers;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;

/** Counts its entries. Each method but the last adds one, and returns the new count if it returns anything. */
public interface Ledger {

    long add(Note note);

    @Once
    long addOnce(Note note);

    long addWithKey(@RequestKey String key, Note note);

    @Cast
    void addLater(Note note);

    void receive(Note note);

    @Once
    long entries();
}
