package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.JoinedCommit;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The statements that the library adds to the transaction of a turn. */
public interface TurnStatements {

    /** For the test kit, which keeps the rows in memory. */
    TurnStatements WITHOUT_ROW = (connection, child, row, newKeys, handled, commit) -> {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT 1"); // fails where the write would, such as after an error that was caught
            return true;
        }
    };

    /** The statement that gives one transaction this isolation level; null if the driver may set it. */
    default @Nullable String isolating(int level) {
        return null;
    }

    /** For a transaction that runs no code of the application, and so needs no statement at its beginning. */
    default TurnStatements withoutMethod() {
        return this;
    }

    /** For a transaction that the end of this short lease may roll back. */
    default TurnStatements under(String shortLease) {
        return this;
    }

    default void begin(Connection connection, int idleSeconds) throws SQLException {}

    /**
     * Returns whether the row and the receipts were as expected.
     *
     * @param row null for a listener, which only deletes its event
     * @param newKeys the request keys that must have no receipts yet
     * @param handled the durable messages of the turn, which are deleted first. If one is no longer due, this throws a
     *     {@link NotCommittedException}
     * @param commit null unless the transaction may be committed at once, if all is as expected
     */
    boolean write(
            Connection connection,
            String child,
            @Nullable StoredChild row,
            List<StoredReceipt.Key> newKeys,
            List<StoredMessage> handled,
            @Nullable JoinedCommit commit)
            throws SQLException;

    default void confirm(Connection connection) throws SQLException {}

    /** Gives the session the settings that it had before {@link #begin}. Called once, when the transaction has ended. */
    default void restore(Connection connection) throws SQLException {}
}
