package io.github.distributedsupervisor.boot.internal.database;

import org.springframework.jdbc.core.ConnectionCallback;

/** The pool of the store. */
public interface LentConnections {

    /** Runs a repeatable action, whose connection waits for each answer at most this long. */
    <T> T use(int seconds, ConnectionCallback<T> action);
}
