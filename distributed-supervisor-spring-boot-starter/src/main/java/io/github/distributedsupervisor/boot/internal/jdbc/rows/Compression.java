package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.internal.bridge.StoredChild;

/**
 * How the server compresses large records. PostgreSQL's default method takes most of the time of their update, so such a statement
 * chooses lz4 until its transaction ends. Readers notice no difference.
 */
public enum Compression {
    /** Also if an administrator has set {@code default_toast_compression}. A method of the column wins in any case. */
    OF_SERVER,
    LZ4;

    /** A smaller record takes little time with any method, and its statement stays as short as possible. */
    private static final int LARGE_BYTES = 8 << 10;

    /** Asks the server. */
    public static Compression of(Statements statements) {
        String sql = "SELECT 1 FROM pg_settings WHERE name = 'default_toast_compression' AND source = 'default'"
                + " AND 'lz4' = ANY (enumvals)";
        return statements.dialect() == Dialect.POSTGRESQL
                        && statements.of(ConnectionPurpose.READ).exists(sql)
                ? LZ4
                : OF_SERVER;
    }

    /** What the update of this row appends to its conditions. It holds for each row, and has no parameter. */
    public String conditionFor(StoredChild row) {
        return this == LZ4 && row.content().length > LARGE_BYTES
                ? " AND set_config('default_toast_compression', 'lz4', true) IS NOT NULL"
                : "";
    }
}
