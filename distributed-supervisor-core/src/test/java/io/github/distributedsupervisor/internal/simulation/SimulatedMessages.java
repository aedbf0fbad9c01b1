package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.simulation.TurnReferee.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The durable messages of a cluster: their rows, the transactions that change them, and a service that sends them. */
final class SimulatedMessages {

    /** What a test can switch off, from outside the real classes. */
    enum Rule {
        /** The turn of the receiver deletes its message. */
        DELETION,
        /** Each sweep polls. */
        SWEEP,
        /** A receiver also reads ids below the last one that it has handled. */
        NO_CURSOR,
        /** A receiver reads the lowest ids first. */
        LOWEST_FIRST
    }

    /** What becomes of a transaction of the service. */
    enum End {
        COMMIT,
        /** It commits, but its node does not learn that, and sends no hint. */
        ANSWER_LOST,
        ROLLBACK
    }

    final MessageReferee referee;

    /** The committed rows, by their ids. */
    final NavigableMap<Long, StoredMessage> rows = new TreeMap<>();

    private final Simulation simulation;
    private final Set<Rule> off;
    private @Nullable Changes current;
    private long lastId;
    private long lastDeleted;
    private int open;
    private int lostHints;
    private int commitsOfTheDead;

    SimulatedMessages(Simulation simulation, Set<Rule> off) {
        this.simulation = simulation;
        this.off = off;
        this.referee = new MessageReferee(simulation);
    }

    boolean uses(Rule rule) {
        return !off.contains(rule);
    }

    long lastDeleted() {
        return lastDeleted;
    }

    int lostHints() {
        return lostHints;
    }

    void countLostHint() {
        lostHints++;
    }

    /** How many transactions have committed after the end of their node. */
    int commitsOfTheDead() {
        return commitsOfTheDead;
    }

    /** Whether the first message is not tried again until this time. */
    boolean areHeldBack(long until) {
        return !rows.isEmpty() && rows.firstEntry().getValue().holdsBack(until);
    }

    /** Describes what is still to happen; null when there is nothing. */
    @Nullable
    String work() {
        if (open > 0) {
            return "a transaction of the service is open";
        }
        String missing = referee.missing();
        return missing != null || rows.isEmpty() ? missing : "a message stays in the table: row " + rows.firstKey();
    }

    // ---- transactions

    /** No transaction sends after its first step, so only the last one that has begun can get messages. */
    Changes begin() {
        current = new Changes();
        return current;
    }

    Changes current() {
        return Objects.requireNonNull(current);
    }

    /** What one transaction does to the rows. Nobody else sees that before its commit. */
    final class Changes {

        private final List<StoredMessage> inserted = new ArrayList<>();
        private final List<Runnable> hints = new ArrayList<>();
        private @Nullable StoredMessage deleted;

        /** Draws the id now, as a sequence does. */
        void insert(NewMessage message, Runnable hint) {
            inserted.add(new StoredMessage(++lastId, message.receiver(), message.dueSince(), message.content(), null));
            referee.hasRow(lastId);
            hints.add(hint);
        }

        boolean delete(StoredMessage message) {
            simulation.table.awaitLock(); // a late commit may delete the same row
            deleted = message;
            return rows.containsKey(message.id());
        }

        void commitWith(Turn turn) {
            referee.takesEffect(turn);
            commit();
            if (turn.isLastOfLife()) {
                referee.accountEnds();
            }
        }

        void commitWithoutTurn() {
            referee.dropped(Objects.requireNonNull(deleted).id());
            commit();
        }

        private void commit() {
            if (deleted != null && uses(Rule.DELETION)) {
                rows.remove(deleted.id());
                lastDeleted = deleted.id();
            }
            inserted.forEach(row -> rows.put(row.id(), row));
            referee.committed(this);
        }

        /** Called when the sender has learned of its commit. */
        void hint() {
            hints.forEach(Runnable::run);
        }
    }

    // ---- senders

    /** Lets the service send from random nodes. Some clusters get so few messages that most of their nodes never poll. */
    void sendAtRandom(long until) {
        for (long i = simulation.chance(30) ? simulation.between(1, 3) : simulation.between(10, 40); i > 0; i--) {
            simulation.after(simulation.between(0, until - 1), this::sendFromAnyNode);
        }
    }

    private void sendFromAnyNode() {
        SimulatedNode node = simulation.anyNode();
        if (node != null && node.isReady()) {
            int luck = simulation.random.nextInt(100);
            End end = luck < 25 ? End.ROLLBACK : luck < 45 ? End.ANSWER_LOST : End.COMMIT;
            long millis = simulation.chance(35) ? simulation.between(100, 10_000) : simulation.between(0, 20);
            send(node, (int) simulation.between(1, 3), millis, end);
        }
    }

    /** Sends messages in one transaction. That ends after the given time, even if its node has ended before. */
    void send(SimulatedNode node, int count, long millis, End end) {
        Changes changes = begin();
        for (int i = 0; i < count; i++) {
            if (!node.messages.send()) {
                return;
            }
        }
        open++;
        simulation.after(millis, () -> {
            open--;
            if (end == End.ROLLBACK) {
                return;
            }
            changes.commit();
            commitsOfTheDead += node.ended() ? 1 : 0;
            if (end == End.ANSWER_LOST || node.ended()) {
                countLostHint();
            } else {
                node.after(simulation.network.hop(), changes::hint);
            }
        });
    }
}
