package io.github.distributedsupervisor.boot.internal.database;

import org.springframework.jdbc.core.ConnectionCallback;

/** The pool of the store. */
public interface LentConnections {

    /** Runs a repeatable action, whose connection waits for each answer at most this long. */
    <T> T use(int seconds, ConnectionCallback<T> action);

    /** Like {@link #use}, but each statement commits by itself, even if the pool is configured otherwise. */
    default <T> T withAutoCommit(int seconds, ConnectionCallback<T> action) {
        return use(seconds, connection -> {
            if (connection.getAutoCommit()) {
                return action.doInConnection(connection);
            }
            connection.setAutoCommit(true);
            try {
                return action.doInConnection(connection);
            } finally {
                if (!connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
            }
        });
    }
}
