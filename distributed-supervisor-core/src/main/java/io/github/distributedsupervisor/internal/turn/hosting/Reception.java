package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import java.util.UUID;

/** What a receiver of durable messages needs from its host. Used on the child's thread. */
public interface Reception {

    /** Must be held while the child reads and handles messages. */
    Ticket place(Runnable granted);

    /** Must also be held for a retry after a delay, so that the messages which keep hanging leave places to the others. */
    Ticket retry(Runnable granted);

    /** Must also be held for the last attempt of a message that may kill its node, so that no other one is blamed with it. */
    Ticket lastChance(Runnable granted);

    /** Counts the memory of a child that may have woken for messages. Returns for how long the next one should sleep on. */
    long millisAfterWake();

    /** Whether this instance is the first of its child, or follows a sleep. */
    boolean followsRest();

    /** The id of the start that has created the child. A later child with its name has another one. */
    UUID life();

    /** When the child has come here from a lost host, in epoch millis; 0 if it has not, or a message has dealt with that. */
    long failedOverAt();

    /** The same, but 0 if that host was this process. No message has killed it then. */
    long hostLostAt();

    /** Whether the child had only just started on that host. It must then run well here, or it is blamed for both losses. */
    boolean mayHaveKilledHost();

    void forgetFailover();
}
