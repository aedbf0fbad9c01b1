package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.FirstConnection;
import javax.sql.DataSource;

/** The databases of the database set-up, by what they are good for. */
public enum DatabaseKind {
    POSTGRESQL,

    /** Also MariaDB. */
    MYSQL,

    /** In a file, or behind a server. */
    H2,

    H2_IN_MEMORY;

    /** Refuses a database that is none of these. */
    public static DatabaseKind of(DataSource dataSource) {
        return switch (SupportedDatabases.requireForMode(dataSource)) {
            case POSTGRESQL -> POSTGRESQL;
            case MYSQL -> MYSQL;
            case H2 ->
                VolatileDatabase.isInMemory(FirstConnection.to(dataSource).url()) ? H2_IN_MEMORY : H2;
        };
    }

    public boolean isForDevelopment() {
        return this == H2 || this == H2_IN_MEMORY;
    }
}
