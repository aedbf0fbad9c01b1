package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.DriverSession;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Hikari;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;

/**
 * Closes the connections of the application whose sessions the database has lost, so that the work on them fails
 * instead of waiting. It acts only after the store has lost a connection of its own, as it does in each failover. Any thread.
 */
public final class SilentConnections implements AutoCloseable {

    private static final Logger LOGGER = LogText.logger(SilentConnections.class);

    /** The physical connections that turns and listeners have used. This finds those of other pools than HikariCP. */
    private static final Set<Connection> USED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** For so many checks after a loss, each one may ask the server. */
    private static final int URGENT_CHECKS = 60;

    /** Later, and while the server gives no list, only one of so many does. */
    private static final int CHECKS_PER_QUESTION = 10;

    private static final int CHECKS_UNTIL_EXHAUSTED = 10;

    private final PoolProblem problem;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            task -> DaemonThread.withoutContext("distributed-supervisor-pool", task));

    public SilentConnections(PoolProblem problem) {
        this.problem = problem;
    }

    /** Looks at the connections once a second. */
    public void watch(Sessions sessions, DataSource ofStore, DataSource ofRequests) {
        if (sessions.canBeListed()) {
            List<Hikari> pools = Stream.of(ofStore, ofRequests)
                    .map(Hikari::behind)
                    .flatMap(Optional::stream)
                    .distinct()
                    .toList();
            var unused = timer.scheduleWithFixedDelay(new Watch(sessions, pools), 1, 1, TimeUnit.SECONDS);
        }
    }

    /**
     * Includes the connection of this thread's transaction from now on.
     *
     * @param connection empty while the transaction has borrowed none
     */
    public static void inUse(Callable<Optional<Connection>> connection) {
        try {
            Optional<Connection> borrowed = connection.call();
            Connection physical = borrowed.isEmpty() ? null : DriverSession.physical(borrowed.get());
            if (physical != null) {
                USED.add(physical);
            }
        } catch (Exception e) {
            LOGGER.debug("Cannot identify the session of a transaction", e);
        }
    }

    private final class Watch implements Runnable {
        private final Sessions sessions;
        private final List<Hikari> pools;
        private final KnownSessions known = new KnownSessions();
        private long losses;
        private long lossesAtRenewal;
        private long checksSinceLoss = URGENT_CHECKS;
        private boolean answered = true;
        private boolean exhaustedSinceLoss;

        Watch(Sessions sessions, List<Hikari> pools) {
            this.sessions = sessions;
            this.pools = pools;
        }

        @Override
        public void run() {
            try {
                noteLosses();
                checkExhaustion();
                checkSessions();
            } catch (RuntimeException e) {
                LOGGER.debug("Cannot check the connections of the application's pool", e);
            }
        }

        private void noteLosses() {
            long lost = sessions.lostByStore();
            boolean isNew = lost != losses;
            losses = lost;
            checksSinceLoss = isNew ? 0 : checksSinceLoss + 1;
            exhaustedSinceLoss |= isNew;
        }

        /** Reports a pool whose connections all hang, although their sessions are not known to be gone. */
        private void checkExhaustion() {
            exhaustedSinceLoss = exhaustedSinceLoss && pools.stream().anyMatch(Hikari::isExhausted);
            if (exhaustedSinceLoss && checksSinceLoss >= CHECKS_UNTIL_EXHAUSTED) {
                problem.note(PoolProblem.Kind.EXHAUSTED);
            }
        }

        private void checkSessions() {
            Set<DriverSession> open = openSessions();
            long now = System.nanoTime();
            known.see(open, losses, now);
            if (!hasQuestion()) {
                return;
            }
            answered = false;
            Sessions.Listing listing = sessions.list(open).orElse(null);
            if (listing == null) {
                return;
            }
            answered = true;
            noteLosses(); // the question itself may have found the first dead connection
            List<DriverSession> gone = known.goneFrom(listing, losses, now);
            if (lossesAtRenewal < losses) {
                lossesAtRenewal = losses;
                pools.forEach(Hikari::renew); // it would take five seconds to find out about each idle connection
            }
            if (!gone.isEmpty()) {
                LOGGER.info("Closing {} connections whose sessions the database no longer has", gone.size());
                // TLS waits for a thread that is blocked while it sends
                gone.forEach(session -> DaemonThread.withoutContext("distributed-supervisor-abort", () -> end(session))
                        .start());
            }
        }

        private boolean hasQuestion() {
            boolean due = checksSinceLoss < URGENT_CHECKS || checksSinceLoss % CHECKS_PER_QUESTION == 0;
            return (known.hasNew() && (answered || due))
                    || (due && (lossesAtRenewal < losses || known.hasSuspect(losses)));
        }

        private Set<DriverSession> openSessions() {
            List<Connection> connections = new ArrayList<>(USED);
            pools.forEach(pool -> connections.addAll(pool.connections()));
            Set<DriverSession> open = new HashSet<>();
            for (Connection connection : connections) {
                DriverSession session = DriverSession.of(connection);
                if (session == null) {
                    USED.remove(connection);
                } else {
                    open.add(session);
                }
            }
            return open;
        }
    }

    private static void end(DriverSession session) {
        try {
            session.end();
        } catch (SQLException | IOException | RuntimeException e) {
            LOGGER.debug("Cannot end a silent connection", e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
