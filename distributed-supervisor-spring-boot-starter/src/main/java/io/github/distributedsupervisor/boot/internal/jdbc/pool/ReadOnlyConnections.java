package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import static io.github.distributedsupervisor.boot.internal.jdbc.pool.PoolProblem.Kind.READ_ONLY;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Hikari;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;

/**
 * Replaces pooled connections to a former primary. A refused write does not prove one, because the application may have
 * written in a read-only transaction, or to another database. So the pool is asked. Any thread.
 */
public record ReadOnlyConnections(PoolProblem problem) {

    private static final Logger LOGGER = LogText.logger(ReadOnlyConnections.class);

    /**
     * Returns whether a pool has such connections, or has just had them. Called on the thread whose write was refused,
     * after its transaction, because a pool prefers the connection that has come back last.
     */
    public boolean evictFrom(Collection<DataSource> sources) {
        boolean justRenewed = problem.wasNoted(READ_ONLY, Duration.ofSeconds(1)); // avoids a storm of logins
        sources.stream()
                .filter(each -> !justRenewed || Hikari.behind(each).isEmpty())
                .forEach(this::check);
        return problem.wasNoted(READ_ONLY, PoolProblem.RECENT);
    }

    private void check(DataSource source) {
        try (Connection connection = source.getConnection()) {
            if (Sessions.isReadOnly(connection)) {
                problem.note(READ_ONLY);
                Optional<Hikari> pool = Hikari.behind(source);
                if (pool.isPresent()) {
                    pool.get().renew();
                } else {
                    connection.unwrap(Connection.class).close(); // its pool drops it at the next use
                }
            }
        } catch (SQLException | RuntimeException e) {
            LOGGER.debug("Cannot ask whether a connection is read-only", e);
        }
    }
}
