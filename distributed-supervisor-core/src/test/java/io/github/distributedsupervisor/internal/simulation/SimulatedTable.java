package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import io.github.distributedsupervisor.internal.simulation.TurnReferee.Turn;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The table of the application, into which each turn of a transactional {@link Account} inserts itself, and the lock on the
 * account's row. Checks after each change that the row and the table agree.
 *
 * <p>In the mode {@code ROWS}, the account is transactional if the tens digit of the seed is odd. Each turn then
 * inserts itself into a table, and commits that together with the account's row. Three of ten commits are refused, are
 * lost, lose their answer, or keep the row locked and end late. A statement that meets the lock waits for that end, or
 * fails. A method takes time, in which its node may be paused or replaced.
 *
 * <p>After each change of the row, {@code SimulatedTable} checks that the row has the state of the table's last turn. A
 * turn commits only on top of that one, and no key is in the table twice. {@code TransactionRulesTest} plays each
 * outcome of a commit, a pause in a method and a restore of the database, and shows that three rules are needed. Random
 * seeds restore no database, and no turn waits for a connection.
 */
final class SimulatedTable {

    private final Simulation simulation;
    private final List<Turn> committed = new ArrayList<>();

    /** The turn whose state the row must have; null before the first turn of a life. */
    private @Nullable Turn current;

    /** Ends the transaction that holds the lock, and whose client has gone; null when the row is free. */
    private @Nullable Runnable locker;

    private int unknownCommits;
    private boolean wentBack;

    SimulatedTable(Simulation simulation) {
        this.simulation = simulation;
    }

    int size() {
        return committed.size();
    }

    int unknownCommits() {
        return unknownCommits;
    }

    void countUnknownCommit() {
        unknownCommits++;
    }

    /** Whether answered turns may be lost. */
    boolean wentBack() {
        return wentBack;
    }

    // ---- the lock

    /** Keeps the row locked until the transaction ends, at the latest after this time. */
    void lockUntil(long millis, Runnable end) {
        locker = end;
        simulation.after(millis, () -> {
            if (end.equals(locker)) {
                awaitLock();
            }
        });
    }

    /** No thread can wait, so the transaction ends now, just before the statement that waits for it. */
    void awaitLock() {
        Runnable end = locker;
        locker = null;
        if (end != null) {
            end.run();
        }
    }

    void awaitLockOf(List<RowTable.Row> rows) {
        if (locks(rows)) {
            awaitLock();
        }
    }

    /** Sometimes fails a whole statement, because one of its rows stays locked for too long. */
    void mayTimeOut(List<RowTable.Row> rows) {
        if (locks(rows) && !simulation.calm() && simulation.chance(40)) {
            throw SimulatedTransport.NO_ANSWER;
        }
    }

    private boolean locks(List<RowTable.Row> rows) {
        return locker != null
                && rows.stream().anyMatch(row -> row.child().name().equals(Account.NAME));
    }

    // ---- changes

    /** Commits a turn together with the row that it has written. */
    void commit(Turn turn, StoredChild row) {
        simulation.trace("THE TABLE GETS", turn, "with the row", row.phase(), row.incarnation(), row.revision());
        BitSet key = turn.ownKey();
        simulation.referee.check(
                key.stream().allMatch(simulation.referee.turns::mayHaveExpired)
                        || committed.stream().noneMatch(each -> each.ownKey().intersects(key)),
                () -> "a key is in the table twice: " + turn);
        simulation.referee.check(
                Objects.equals(withEffect(turn.before), current),
                () -> "a turn has committed on an outdated state: " + turn + ", but the table has " + current);
        committed.add(turn);
        current = turn;
        commit(row);
    }

    /** Commits the row of a transaction that has inserted nothing. */
    void commit(StoredChild row) {
        simulation.database.put(row);
        written(row.name());
    }

    /** Called after each change of a row. */
    void written(String name) {
        if (!simulation.transactional || !name.equals(Account.NAME)) {
            return;
        }
        ChildRecord row = Objects.requireNonNull(simulation.database.recordOf(name));
        if (!row.live() || row.phase() == Phase.STOPPING) {
            current = null;
            return;
        }
        Turn saved = withEffect(simulation.referee.turns.turnIn(row.state()));
        simulation.referee.check(
                Objects.equals(saved, current),
                () -> "the row and the table disagree: " + row + " has " + saved + ", but the table has " + current);
    }

    /** The state with which a life begins has inserted nothing. */
    private static @Nullable Turn withEffect(@Nullable Turn turn) {
        return turn == null || turn.before == null ? null : turn;
    }

    /** Returns what restores all rows and the table as they are now. */
    Runnable backUp() {
        List<StoredChild> rows = List.copyOf(simulation.database.children.values());
        Map<StoredReceipt.Key, StoredReceipt> receipts = Map.copyOf(simulation.database.receipts);
        List<Turn> turns = List.copyOf(committed);
        Turn then = current;
        return () -> {
            awaitLock();
            simulation.trace("THE DATABASE GOES BACK");
            simulation.database.overwrite(rows);
            simulation.database.receipts.clear();
            simulation.database.receipts.putAll(receipts);
            committed.retainAll(turns);
            current = then;
            wentBack = true;
        };
    }
}
