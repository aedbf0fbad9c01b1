package io.github.distributedsupervisor.boot.internal.pool;

import io.github.distributedsupervisor.boot.internal.store.Sessions;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;

/**
 * Closes pooled connections that wait for an answer on which the server is not working. It watches whole pools, because
 * a thread can hang before its transaction has begun, or without one, and hanging requests would exhaust the pool too.
 */
public final class SilentConnections implements AutoCloseable {

    private static final Logger LOGGER = LogText.logger(SilentConnections.class);

    private final PoolProblem problem;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(null, task, "distributed-supervisor-pool", 0, false);
        thread.setDaemon(true);
        return thread;
    });

    public SilentConnections(PoolProblem problem) {
        this.problem = problem;
    }

    /** Checks the pools that lead to the server of the store, once a second. */
    public void watch(Sessions sessions, DataSource ofStore, DataSource ofRequests) {
        Hikari own = sessions.canBeListed() ? Hikari.behind(ofStore).orElse(null) : null;
        if (own == null) {
            return;
        }
        Stream.concat(Stream.of(own), Hikari.behind(ofRequests).stream())
                .filter(own::hasServerOf)
                .distinct()
                .forEach(pool -> {
                    var unused = timer.scheduleWithFixedDelay(new Watch(pool, sessions), 0, 1, TimeUnit.SECONDS);
                });
    }

    private final class Watch implements Runnable {
        private final Hikari pool;
        private final Sessions sessions;
        private final Map<DriverConnection, Silence> watched = new HashMap<>();

        Watch(Hikari pool, Sessions sessions) {
            this.pool = pool;
            this.sessions = sessions;
        }

        @Override
        public void run() {
            try {
                Map<DriverConnection, Long> loans = pool.connections();
                watched.keySet().retainAll(loans.keySet());
                loans.forEach((connection, loan) -> watched.computeIfAbsent(connection, any -> new Silence())
                        .observe(loan, connection.awaitsAnswer()));
                if (watched.values().stream().anyMatch(Silence::needsServer)) {
                    sessions.list(DriverConnection::sessionOf).ifPresent(this::compare);
                }
            } catch (RuntimeException e) {
                LOGGER.debug("Cannot check the connections of the application's pool", e);
            }
        }

        private void compare(Sessions.Listing server) {
            boolean renews = false;
            for (Map.Entry<DriverConnection, Silence> each : watched.entrySet()) {
                DriverConnection connection = each.getKey();
                Silence silence = each.getValue();
                Silence.Verdict verdict = silence.needsServer()
                        ? silence.judge(server.byId().get(connection.session()), server.viewer())
                        : Silence.Verdict.SOUND;
                if (verdict != Silence.Verdict.SOUND && connection.awaitsAnswer()) {
                    problem.note("Connections of the application's pool get no answer");
                    renews |= silence.isNewSuspect();
                    if (verdict == Silence.Verdict.DEAD) {
                        cut(connection);
                    }
                }
            }
            if (renews) {
                pool.renew(); // it would take five seconds to find out about each idle connection
            }
        }
    }

    private static void cut(DriverConnection connection) {
        try {
            connection.cut();
        } catch (IOException e) {
            LOGGER.debug("Cannot close a silent connection", e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
