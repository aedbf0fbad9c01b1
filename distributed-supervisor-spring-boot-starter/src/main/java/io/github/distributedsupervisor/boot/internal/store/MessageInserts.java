package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.transactions.MessageTable.NewMessage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Inserts the durable messages of one supervisor, and explains why that fails. */
public final class MessageInserts {

    static final String INSERTED = " (cluster_name, supervisor_name, receiver, due_at, due_since, content)";

    private final Statements statements;
    private final TablePlace place;
    private final Tables tables;
    private final String table;
    private final Owner owner;
    private final Dialect dialect;

    /** Inserts nothing in another database. */
    private final String inTransaction;

    /** A node that only sends is not checked at its start. Until a send has succeeded, the table may still be created. */
    private volatile boolean hasSent;

    MessageInserts(Statements statements, Tables tables, TablePlace place, Owner owner) {
        this.statements = statements;
        this.place = place;
        this.tables = tables;
        this.table = tables.message();
        this.owner = owner;
        this.dialect = Objects.requireNonNull(statements.dialect());
        this.inTransaction = "INSERT INTO " + place.message + INSERTED + " SELECT ?, ?, ?, ?, ?, ?"
                + place.dialect.sendingIf(place.condition());
    }

    /** In their order, and in the transaction of this connection. */
    public void on(Connection connection, List<NewMessage> messages) {
        NewMessage first = messages.get(0);
        if (!hasSent) { // on this connection, because the senders may hold all others
            requireSafeServer(first, new JdbcTemplate(new SingleConnectionDataSource(connection, true))::query);
        }
        try {
            boolean sent = run(connection, messages) || (place.isReachedBy(connection) && run(connection, messages));
            if (!sent) {
                throw TablePlace.otherDatabase(nothingSent(first), null);
            }
            hasSent = true;
        } catch (SQLException thrown) {
            SQLException e = Objects.requireNonNullElse(
                    thrown.getNextException(), thrown); // that of a batch shows the arguments
            if (place.hasFailedElsewhere(e, place.message)) {
                throw TablePlace.otherDatabase(nothingSent(first), e);
            }
            throw notSent(
                    first,
                    e,
                    new UncategorizedSQLException("send a message to child '" + first.receiver() + "'", null, e));
        }
    }

    /** Whether the transaction of a failed send could commit, although it may have lost its earlier SQL too. */
    public boolean mustRollBackAfter(RuntimeException failure) {
        return failure.getCause() instanceof SQLException && place.dialect.restartsUnnoticed();
    }

    private void requireSafeServer(NewMessage message, TransactionDialect.Lookup server) {
        place.dialect.requireSafeServer(
                "A durable message is to be sent to child '" + message.receiver() + "'", server, tables);
    }

    /** Inserts all, or none in another database. */
    private boolean run(Connection connection, List<NewMessage> messages) throws SQLException {
        if (messages.size() == 1 || place.dialect.batchesSends()) {
            return runChecked(connection, messages);
        }
        List<?> rest = messages.stream().skip(1).map(this::valuesOf).toList();
        return runChecked(connection, messages.subList(0, 1))
                && new Sql(insertInto(place.message, rest.size()), rest).runOn(connection, statements) > 0;
    }

    private static String insertInto(String target, int rows) {
        return "INSERT INTO " + target + INSERTED + " VALUES " + Sql.repeated("(?, ?, ?, ?, ?, ?)", rows);
    }

    private boolean runChecked(Connection connection, List<NewMessage> messages) throws SQLException {
        String database = place.database();
        try (PreparedStatement statement = connection.prepareStatement(inTransaction)) {
            for (NewMessage message : messages) {
                statements.bind(statement, 1, List.of(valuesOf(message), database));
                if (messages.size() > 1) {
                    statement.addBatch();
                }
            }
            return (messages.size() > 1 ? statement.executeBatch()[0] : statement.executeUpdate()) != 0;
        }
    }

    void alone(NewMessage message) {
        if (!hasSent) {
            requireSafeServer(message, statements.of(Purpose.READ)::query);
        }
        try {
            statements.once(Purpose.WRITE).writeOrFail(insertInto(table, 1), valuesOf(message));
            hasSent = true;
        } catch (DataAccessException e) {
            throw notSent(message, e.getCause(), e);
        }
    }

    private static String nothingSent(NewMessage message) {
        return "nothing was sent to child '" + message.receiver() + "'";
    }

    private List<?> valuesOf(NewMessage message) {
        return List.of(
                owner.key(),
                message.receiver(),
                message.delayed() ? message.dueSince() : 0L,
                message.dueSince(),
                message.content());
    }

    private RuntimeException notSent(NewMessage message, @Nullable Throwable cause, DataAccessException otherwise) {
        if (cause instanceof SQLException failure && SqlFailure.of(failure) == SqlFailure.DUPLICATE_KEY) {
            return new SupervisorException(
                    nothingSent(message) + ", because the sequence of the table '" + table
                            + "' is behind its rows, as after logical replication. Run ALTER TABLE " + table
                            + " ALTER COLUMN id RESTART WITH n, where n is above the highest id",
                    cause);
        }
        if (cause instanceof SQLException failure && TurnFailures.lacksRights(failure)) {
            return new SupervisorException(
                    nothingSent(message) + ", because the table '" + table + "' may not be written. Grant INSERT"
                            + " on it to the user, and to each role that a transaction sets",
                    cause);
        }
        return isDenied(cause)
                ? new SupervisorException(
                        nothingSent(message) + ", because the table '" + table + "' is missing, or may not be written. "
                                + ClusterSchema.howToCreateMessages(dialect, false),
                        cause)
                : otherwise;
    }

    static boolean isDenied(@Nullable Throwable cause) {
        return cause instanceof SQLException failure && SqlFailure.of(failure) == SqlFailure.DENIED;
    }
}
