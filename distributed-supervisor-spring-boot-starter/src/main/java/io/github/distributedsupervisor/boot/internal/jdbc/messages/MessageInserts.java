package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TransactionDialect;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/** Inserts the durable messages of one supervisor, and explains why that fails. */
public final class MessageInserts {

    static final String INSERTED = " (cluster_name, supervisor_name, receiver, due_at, due_since, content)";

    private static final int ROWS_AT_ONCE = 500;
    private static final int BYTES_AT_ONCE = 1 << 20;

    private final Statements statements;
    private final TablePlace place;
    private final Tables tables;
    private final String table;
    private final Owner owner;
    private final Dialect dialect;

    /** Lets a statement insert nothing in another database. */
    private final String guard;

    private final String inTransaction;

    /** A node that only sends is not checked at its start. Until a send has succeeded, the table may still be created. */
    private volatile boolean hasSent;

    MessageInserts(Statements statements, Tables tables, TablePlace place, Owner owner) {
        this.statements = statements;
        this.place = place;
        this.tables = tables;
        this.table = tables.message();
        this.owner = owner;
        this.dialect = statements.dialect();
        this.guard = place.dialect.sendingIf(place.condition());
        this.inTransaction = "INSERT INTO " + place.message + INSERTED + " SELECT ?, ?, ?, ?, ?, ?" + guard;
    }

    /** Inserts messages in their order in this thread's transaction, within the timeout of that transaction. */
    public void inTransactionOf(DataSource dataSource, List<NewMessage> messages) {
        JdbcTemplate sql = new Sending(messages.get(0).receiver());
        sql.setDataSource(dataSource);
        String restoring = place.dialect.restoringLastId(sql::query);
        insertFirst(sql, messages.get(0));
        insertOthers(dataSource, messages);
        if (restoring != null) {
            sql.execute(restoring);
        }
    }

    /** Shows that the connection reaches the table. */
    private void insertFirst(JdbcTemplate sql, NewMessage message) {
        if (!hasSent) { // on this connection, because the senders may hold all others
            requireSafeServer(message, sql::query);
        }
        try {
            if (!insert(sql, message) && !(reachesTable(sql) && insert(sql, message))) {
                throw TablePlace.otherDatabase(nothingSent(message), null);
            }
            hasSent = true;
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause && place.hasFailedElsewhere(cause, place.message)) {
                throw TablePlace.otherDatabase(nothingSent(message), cause);
            }
            throw notSent(message, e.getCause(), e);
        }
    }

    private void insertOthers(DataSource dataSource, List<NewMessage> messages) {
        for (int from = 1; from < messages.size(); ) {
            List<NewMessage> some = nextStatement(messages.subList(from, messages.size()));
            NewMessage first = some.get(0);
            List<?> values = some.stream().map(this::valuesOf).toList();
            JdbcTemplate sql = new Sending(first.receiver());
            sql.setDataSource(dataSource);
            try {
                sql.update(
                        "INSERT INTO " + place.message + rowsOf(some),
                        statement -> statements.bind(statement, 1, values));
            } catch (DataAccessException e) {
                throw notSent(first, e.getCause(), e);
            }
            from += some.size();
        }
    }

    /** The columns and the marks for {@link #valuesOf}. */
    private static String rowsOf(List<NewMessage> messages) {
        boolean anyKey = messages.stream().anyMatch(MessageInserts::hasKey);
        boolean anyName = messages.stream().anyMatch(message -> nameOf(message) != null);
        return messages.stream()
                .map(message -> "(" + marksOf(message, anyKey, anyName) + ")")
                .collect(Collectors.joining(", ", columns(anyKey, anyName) + " VALUES ", ""));
    }

    private static String columns(boolean key, boolean name) {
        return INSERTED.replace(")", (key ? ", event_key" : "") + (name ? ", message_name" : "") + ")");
    }

    private static String marksOf(NewMessage message, boolean anyKey, boolean anyName) {
        return "?, ?, ?, ?, ?, ?"
                + (hasKey(message) ? ", ?" : anyKey ? ", NULL" : "")
                + (nameOf(message) != null ? ", ?" : anyName ? ", NULL" : "");
    }

    private static List<NewMessage> nextStatement(List<NewMessage> left) {
        int rows = 1;
        int bytes = left.get(0).content().length;
        while (rows < Math.min(left.size(), ROWS_AT_ONCE)
                && bytes + left.get(rows).content().length <= BYTES_AT_ONCE) {
            bytes += left.get(rows++).content().length;
        }
        return left.subList(0, rows);
    }

    /** Names the receiver in Spring's exceptions. */
    private static final class Sending extends JdbcTemplate {

        private final String receiver;

        Sending(String receiver) {
            this.receiver = receiver;
        }

        @Override
        protected DataAccessException translateException(String task, @Nullable String sql, SQLException failure) {
            return translate(failure);
        }

        DataAccessException translate(SQLException failure) {
            return super.translateException("send a message to child '" + receiver + "'", null, failure);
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

    private boolean insert(JdbcTemplate sql, NewMessage message) {
        List<?> values = List.of(valuesOf(message), place.database());
        String insert = hasKey(message) || nameOf(message) != null
                ? "INSERT INTO " + place.message + columns(hasKey(message), nameOf(message) != null) + " SELECT "
                        + marksOf(message, false, false) + guard
                : inTransaction;
        return sql.update(insert, statement -> statements.bind(statement, 1, values)) != 0;
    }

    private boolean reachesTable(JdbcTemplate sql) {
        return Boolean.TRUE.equals(sql.execute((ConnectionCallback<Boolean>) place::isReachedBy));
    }

    void alone(List<NewMessage> messages) {
        NewMessage message = messages.get(0);
        if (!hasSent) {
            requireSafeServer(message, statements.of(ConnectionPurpose.READ)::query);
        }
        try {
            List<?> values = messages.stream().map(this::valuesOf).toList();
            statements.once(ConnectionPurpose.WRITE).writeOrFail("INSERT INTO " + table + rowsOf(messages), values);
            hasSent = true;
        } catch (DataAccessException | StoreBusyException e) {
            if (e.getCause() instanceof SQLException cause
                    && SqlFailure.of(cause).isOfStatement()
                    && SqlFailure.of(cause) != SqlFailure.DUPLICATE_KEY) {
                throw new Sending(message.receiver()).translate(cause);
            }
            throw notSent(message, e.getCause(), e);
        }
    }

    private static String nothingSent(NewMessage message) {
        return nothingSent(message.receiver());
    }

    public static String nothingSent(String receiver) {
        return receiver.equals(MessageTable.NOBODY)
                ? "nothing was cancelled"
                : "nothing was sent to child '" + receiver + "'";
    }

    private List<?> valuesOf(NewMessage message) {
        return List.of(
                (message.isMarker() ? NamedMessages.markersOf(owner) : owner).key(),
                message.receiver(),
                message.delayed() ? message.dueSince() : 0L,
                message.dueSince(),
                message.content(),
                hasKey(message) ? message.key() : List.of(),
                Stream.ofNullable(nameOf(message)).toList());
    }

    private static @Nullable String nameOf(NewMessage message) {
        return message.variant() == KeyVariants.ANY
                ? message.name()
                : VariantNames.of(message.receiver(), message.key()).nameOf(message.variant());
    }

    private static boolean hasKey(NewMessage message) {
        return message.key() != KeyRows.NONE;
    }

    private RuntimeException notSent(NewMessage message, @Nullable Throwable cause, RuntimeException otherwise) {
        if (SqlFailure.of(cause) == SqlFailure.DUPLICATE_KEY) {
            return new SupervisorException(
                    nothingSent(message) + ", because the sequence of the table '" + table
                            + "' is behind its rows, as after logical replication. Run ALTER TABLE " + table
                            + " ALTER COLUMN id RESTART WITH n, where n is above the highest id",
                    cause);
        }
        if (SqlFailure.of(cause) == SqlFailure.NO_RIGHT) {
            return new SupervisorException(
                    nothingSent(message) + ", because the table '" + table + "' may not be written. Grant INSERT"
                            + " on it to the user, and to each role that a transaction sets",
                    cause);
        }
        return isDenied(cause)
                ? new SupervisorException(
                        nothingSent(message) + ", because the table '" + table + "' is missing, or may not be written. "
                                + SchemaScript.of(dialect).howToRun(),
                        cause)
                : otherwise;
    }

    static boolean isDenied(@Nullable Throwable cause) {
        return SqlFailure.of(cause).isDenied();
    }
}
