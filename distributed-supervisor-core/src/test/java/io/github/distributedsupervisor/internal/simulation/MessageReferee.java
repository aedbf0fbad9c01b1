package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.simulation.TurnReferee.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each committed message takes effect once and in order. It learns of effects from the receiver's method.
 *
 * <p>A service sends up to three messages in each transaction. Their ids are drawn at once, but the transaction ends up
 * to ten seconds later, also if its node has died. It may roll back, or commit without a hint. Hints are also lost on
 * their way. Some messages terminate the account, and some make it send one to itself. Such a message ends
 * with the account that has sent it, when a turn that terminates the account commits. {@code MessageReferee} checks:
 *
 * <ul>
 *   <li>When the method begins: Its message was committed.
 *   <li>When its turn commits: The message has neither taken effect before nor ended. None waits that was committed
 *       before this one was inserted, or precedes it in its transaction.
 *   <li>When a row is deleted without a turn: Its message has ended.
 *   <li>When a failure is saved: The message is neither refused nor a dead letter, because the account crashes only three
 *       times.
 *   <li>At the end: Each committed message has taken effect or ended, and no row is left, unless the account is in
 *       quarantine, or a lost node whose clock was ahead has planned the next attempt.
 * </ul>
 *
 * <p>{@code MessageSimulationTest} also shows a failure without the deletion or the sweep, with a cursor, and when the highest ids are read
 * first. There is only one receiver, so the pages and the window of a backlog are not reached. Neither are delayed
 * messages, methods without a transaction, or operators.
 */
final class MessageReferee {

    private static final long NEVER = Long.MAX_VALUE;

    private final Simulation simulation;
    private final List<Message> messages = new ArrayList<>();
    private final Map<Turn, Message> received = new HashMap<>();
    private final Map<Long, Message> byRow = new HashMap<>();

    /** Orders the inserts and the commits, also within one millisecond. */
    private long ticks;

    private int effects;
    private int overtaken;

    private static final class Message {
        final int number;
        final Object transaction;
        final long insertedAt;
        long committedAt = NEVER;
        boolean toItself;
        boolean ended;

        @Nullable
        Turn effect;

        Message(int number, Object transaction, long insertedAt) {
            this.number = number;
            this.transaction = transaction;
            this.insertedAt = insertedAt;
        }

        boolean waits() {
            return committedAt != NEVER && effect == null && !ended;
        }

        boolean comesBefore(Message other) {
            return committedAt < other.insertedAt || (transaction.equals(other.transaction) && number < other.number);
        }
    }

    MessageReferee(Simulation simulation) {
        this.simulation = simulation;
    }

    int effects() {
        return effects;
    }

    /** How many messages have committed after one with a higher id had taken effect. */
    int overtaken() {
        return overtaken;
    }

    /** Returns the number of a new message. */
    int inserts(Object transaction) {
        messages.add(new Message(messages.size(), transaction, ++ticks));
        return messages.size() - 1;
    }

    /** Called when the newest message gets its id. */
    void hasRow(long id) {
        byRow.put(id, messages.get(messages.size() - 1));
    }

    void isToItself(int number) {
        messages.get(number).toItself = true;
    }

    /** Called when a turn that terminates the account has committed, together with its own messages. */
    void accountEnds() {
        for (Message message : messages) {
            if (message.toItself && message.waits()) {
                simulation.trace("MESSAGE", message.number, "ENDS with its sender");
                message.ended = true;
            }
        }
    }

    /** Called when a row is deleted although no method has run for it. */
    void dropped(long id) {
        Message message = byRow.get(id);
        simulation.trace("MESSAGE", message.number, "IS DROPPED");
        simulation.referee.check(
                message.ended, () -> "a message is dropped that has not ended with its sender: " + message.number);
    }

    void committed(Object transaction) {
        for (Message message : messages) {
            if (message.transaction.equals(transaction)) {
                simulation.trace("MESSAGE", message.number, "COMMITS");
                message.committedAt = ++ticks;
                if (messages.stream().skip(message.number).anyMatch(later -> later.effect != null)) {
                    overtaken++;
                }
            }
        }
    }

    /** Called by the method of the receiver. The turn may still be rolled back. */
    void receives(Turn turn, int number) {
        Message message = messages.get(number);
        simulation.referee.check(
                message.committedAt != NEVER, () -> "a message arrives that was not committed: " + number);
        received.put(turn, message);
    }

    /** Called when a turn commits. {@link SimulatedTable} checks that the state of the account follows all these turns. */
    void takesEffect(Turn turn) {
        Message message = received.get(turn);
        if (message == null) {
            return;
        }
        simulation.trace("MESSAGE", message.number, "TAKES EFFECT in", turn);
        simulation.referee.check(
                message.effect == null,
                () -> "a message takes effect twice: " + message.number + " in " + message.effect + " and " + turn);
        simulation.referee.check(
                !message.ended, () -> "a message has outlived its sender: " + message.number + " in " + turn);
        for (Message other : messages) {
            simulation.referee.check(
                    !other.waits() || !other.comesBefore(message),
                    () -> "a message overtakes an earlier one: " + message.number + " before " + other.number);
        }
        message.effect = turn;
        effects++;
    }

    /** Describes the first committed message without an effect; null when there is none. */
    @Nullable
    String missing() {
        return messages.stream()
                .filter(Message::waits)
                .findFirst()
                .map(message -> "a committed message has not taken effect: " + message.number)
                .orElse(null);
    }
}
