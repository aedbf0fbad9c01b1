package io.github.distributedsupervisor.boot.internal.pool;

import io.github.distributedsupervisor.boot.internal.store.DriverSession;
import io.github.distributedsupervisor.boot.internal.store.Sessions;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps turns and listeners that hang on silent connections from holding up other work. It judges only work during
 * which the store has lost a connection of its own, as it does in each failover. Any thread.
 */
public final class SilentConnections implements AutoCloseable {

    private static final Logger LOGGER = LogText.logger(SilentConnections.class);
    private static final ThreadLocal<@Nullable WatchedWork> CURRENT = new ThreadLocal<>();

    /** For so many checks after a loss, any work that waits has the pools renewed. */
    private static final int CHECKS_FOR_RENEWAL = 60;

    private static final int CHECKS_UNTIL_EXHAUSTED = 10;

    private final PoolProblem problem;
    private final Set<WatchedWork> running = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(null, task, "distributed-supervisor-pool", 0, false);
        thread.setDaemon(true);
        return thread;
    });

    /** Null while nothing is watched. */
    private volatile @Nullable Sessions watched;

    public SilentConnections(PoolProblem problem) {
        this.problem = problem;
    }

    /** Checks the running work once a second. */
    public void watch(Sessions sessions, DataSource ofStore, DataSource ofRequests) {
        if (sessions.canBeListed()) {
            List<Hikari> pools = Stream.of(ofStore, ofRequests)
                    .map(Hikari::behind)
                    .flatMap(Optional::stream)
                    .distinct()
                    .toList();
            watched = sessions;
            var unused = timer.scheduleWithFixedDelay(new Watch(sessions, pools), 1, 1, TimeUnit.SECONDS);
        }
    }

    /** Runs the release if this thread hangs before it runs the result. Calls can be nested. */
    public Runnable ifHanging(Runnable release) {
        Sessions sessions = watched;
        if (sessions == null) {
            return () -> {};
        }
        WatchedWork outer = CURRENT.get();
        if (outer != null) {
            outer.add(release);
            return () -> outer.remove(release);
        }
        WatchedWork work = new WatchedWork(sessions.lostByStore());
        work.add(release);
        CURRENT.set(work);
        running.add(work);
        return () -> {
            work.remove(release);
            running.remove(work);
            CURRENT.remove();
        };
    }

    /**
     * Notes the session of a transaction that watched work has begun, unless it is known.
     *
     * @param connection empty while the transaction has borrowed none
     */
    public static void begun(Object transaction, Callable<Optional<Connection>> connection) {
        WatchedWork work = CURRENT.get();
        if (work == null || work.sessionsByTransaction.containsKey(transaction)) {
            return;
        }
        try {
            Optional<Connection> borrowed = connection.call();
            DriverSession session = borrowed.isEmpty() ? null : DriverSession.of(borrowed.get());
            if (session != null) {
                work.sessionsByTransaction.put(transaction, session);
            }
        } catch (Exception e) {
            LOGGER.debug("Cannot identify the session of a transaction", e);
        }
    }

    public static void ended(Object transaction) {
        WatchedWork work = CURRENT.get();
        if (work != null) {
            work.sessionsByTransaction.remove(transaction);
        }
    }

    private final class Watch implements Runnable {
        private final Sessions sessions;
        private final List<Hikari> pools;
        private long losses;
        private long checksSinceLoss;
        private boolean mayRenew;
        private boolean exhaustedSinceLoss;
        private int addedConnections;

        Watch(Sessions sessions, List<Hikari> pools) {
            this.sessions = sessions;
            this.pools = pools;
        }

        @Override
        public void run() {
            try {
                noteLosses();
                checkWork();
                replaceHangingConnections();
                checkExhaustion();
            } catch (RuntimeException e) {
                LOGGER.debug("Cannot check the connections of the application's pool", e);
            }
        }

        private void noteLosses() {
            long lost = sessions.lostByStore();
            boolean isNew = lost != losses;
            losses = lost;
            checksSinceLoss = isNew ? 0 : checksSinceLoss + 1;
            mayRenew = isNew || (mayRenew && checksSinceLoss < CHECKS_FOR_RENEWAL);
            exhaustedSinceLoss |= isNew;
        }

        private void checkWork() {
            Map<WatchedWork, List<DriverSession>> waiting = running.stream()
                    .filter(work -> (mayRenew || work.earlierLosses < losses) && work.staysInDriver())
                    .collect(Collectors.toMap(work -> work, WatchedWork::sessions));
            Sessions.Listing server = waiting.isEmpty() ? null : sessions.list().orElse(null);
            if (server == null) {
                return;
            }
            waiting.keySet().removeIf(work -> work.earlierLosses >= losses);
            waiting.forEach((work, own) -> work.compare(own, server));
            if (waiting.keySet().stream().anyMatch(work -> work.silence.isSuspect())) {
                problem.note(PoolProblem.Kind.SILENT);
            }
            if (mayRenew) {
                mayRenew = false;
                pools.forEach(Hikari::renew); // it would take five seconds to find out about each idle connection
            }
        }

        /** Enlarges the pools while work hangs, because they count its dead connections as borrowed. */
        private void replaceHangingConnections() {
            int hanging =
                    (int) running.stream().filter(work -> work.silence.hangs()).count();
            int change = hanging - addedConnections;
            addedConnections = hanging;
            if (change != 0) {
                pools.forEach(pool -> pool.resizeBy(change));
            }
        }

        /** Reports a pool whose connections all hang in the application's own threads. */
        private void checkExhaustion() {
            exhaustedSinceLoss = exhaustedSinceLoss && pools.stream().anyMatch(Hikari::isExhausted);
            if (exhaustedSinceLoss && checksSinceLoss >= CHECKS_UNTIL_EXHAUSTED) {
                problem.note(PoolProblem.Kind.EXHAUSTED);
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
