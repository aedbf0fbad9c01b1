package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLWarning;
import org.jspecify.annotations.Nullable;

/**
 * Permits a database to send the commit of one transaction together with the library's last statements, and tells what has become
 * of it. The transaction manager still commits afterwards, which then sends nothing.
 */
public final class JoinedCommit {

    boolean succeeded;

    @Nullable
    SQLException failure;

    /** What the server has said about a commit that has succeeded. */
    @Nullable
    SQLWarning warnings;

    public boolean hasSucceeded() {
        return succeeded;
    }

    /** What the commit of the transaction manager must throw; null unless the commit was sent and has failed. */
    public @Nullable SQLException failure() {
        return failure;
    }

    /** Throws an exception if the commit has failed, or may still be lost. */
    public void confirm() throws SQLException {
        if (failure != null) {
            throw failure;
        }
        SqlFailure.requireReplicated(warnings);
    }
}
