package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.jdbc.JdbcClusterDatabase;

/** Creates the store of a supervisor. */
@FunctionalInterface
interface ChildStores {

    JdbcClusterDatabase storeOf(String supervisor);
}
