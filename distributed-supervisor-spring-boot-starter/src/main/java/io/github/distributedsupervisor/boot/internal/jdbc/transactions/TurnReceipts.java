package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.rows.ReceiptWrites;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the receipts of one turn in its transaction, and proves that its new request keys had none.
 *
 * <p>The primary key proves that for the receipt that the turn inserts, so that no read can lock a gap or cause a serialization
 * failure. Only the second place of a tenant's key needs a read.
 */
final class TurnReceipts {

    private static final String NEW = "the receipt of a new key";
    private static final String SEARCH = "the search for a receipt";

    private final RowInTransaction turn;
    private final ReceiptWrites writes;

    /** Each must insert its row. */
    private final List<Sql> ofNewKeys = new ArrayList<>(1);

    /** A receipt that is there already changes nothing, so their counts do not matter. */
    private final List<Sql> ofOthers = new ArrayList<>(0);

    /** The new keys that get no receipt. */
    private final List<StoredReceipt.Key> absent;

    TurnReceipts(RowInTransaction turn, StoredChild row, List<StoredReceipt.Key> newKeys) {
        String table = turn.place().receipt;
        this.turn = turn;
        this.writes = turn.writes().receiptsIn(table);
        this.absent = new ArrayList<>(newKeys);
        List<StoredReceipt> others = new ArrayList<>(0);
        for (StoredReceipt receipt : row.receipts()) {
            if (absent.remove(new StoredReceipt.Key(row.name(), receipt.key()))) {
                ofNewKeys.add(new Sql(turn.text(NEW, writes::ofNew), writes.valuesOf(row.name(), receipt)));
            } else {
                others.add(receipt);
            }
        }
        if (others.size() > 1 && writes.dialect() == Dialect.POSTGRESQL) {
            ofOthers.add(writes.within(ReceiptWrites.rowsOf(List.of(row.withReceipts(others))), "new_child_name"));
        } else {
            others.forEach(
                    each -> ofOthers.add(new Sql(turn.text(table, writes::ofOne), writes.valuesOf(row.name(), each))));
        }
    }

    /** For PostgreSQL: adds the update of the child's row, and all that shares its round trip, with the counts that matter. */
    void addWith(Sql update, List<Sql> all, List<Integer> expected) {
        String text = update.text();
        List<Object> values = new ArrayList<>(update.values());
        for (StoredReceipt.Key key : absent) {
            String before = text;
            text = turn.text(List.of(before, SEARCH), () -> before + " AND NOT EXISTS (" + writes.search() + ")");
            values.add(writes.valuesOf(key));
        }
        all.add(new Sql(text, values));
        expected.add(1);
        for (Sql insertion : ofNewKeys) {
            all.add(insertion);
            expected.add(1);
        }
        all.addAll(ofOthers);
    }

    /**
     * For the other databases, after the update of the row. Returns whether the keys were new. A search inside a change would lock a
     * gap on MySQL. So does each under {@code SERIALIZABLE}, which cannot cause a deadlock if no insertion follows.
     */
    boolean writeOn(Connection connection) throws SQLException {
        for (Sql insertion : ofNewKeys) {
            try {
                turn.writes().statements().runOn(connection, insertion);
            } catch (SQLException e) {
                if (SqlFailure.of(e) != SqlFailure.DUPLICATE_KEY) {
                    throw e;
                }
                return false;
            }
        }
        for (Sql insertion : ofOthers) {
            turn.writes().statements().runOn(connection, insertion);
        }
        for (StoredReceipt.Key key : absent) {
            try (PreparedStatement search = connection.prepareStatement(turn.text(SEARCH, writes::search))) {
                turn.bind(search, writes.valuesOf(key));
                try (ResultSet found = search.executeQuery()) {
                    if (found.next()) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
