package io.github.distributedsupervisor.boot.internal.database;

import java.sql.Connection;
import java.sql.SQLException;

/** What a database needs so that a changed row is on its disk. */
public interface DurableWrites {

    /** The statement to run for an INSERT or UPDATE. It may return a row instead of a count. */
    String statement(String write);

    /** Returns when the committed changes are on the disk. */
    void afterCommit(Connection connection) throws SQLException;

    /** How it saves several rows with one commit. */
    SharedSaves.Dialect dialect();
}
