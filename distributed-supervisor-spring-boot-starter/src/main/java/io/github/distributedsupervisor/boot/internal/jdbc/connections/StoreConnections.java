package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All connections of this node for its supervisors. They are not those of the application, whose transactions may hold all
 * of these while they wait for a child.
 *
 * <p>The limit counts connections <em>on the server</em>, which a usual pool cannot do: a statement that waits for a
 * synchronous replica stays there after its client has closed the socket. So such a statement keeps its place until the
 * server says that it has ended. Logins run on threads of their own, so one that is too slow for its statement serves the
 * next one.
 *
 * <p>Reads and writes get their connections in the order of their arrival, as long as only a few wait. Background work
 * leaves the others one connection of each share, unless the share has only one. Any thread.
 */
public final class StoreConnections implements AutoCloseable {

    /** For MySQL and MariaDB. */
    public static final Map<String, String> SEVERAL_STATEMENTS = Map.of("allowMultiQueries", "true");

    /** A statement waits so long for a connection that is in use before another one is opened. */
    private static final long GROW_MILLIS = 20;

    /** While nothing is written, it also waits before it takes one that has been idle for so long. Otherwise the regular checks would keep several open. */
    private static final long SPARE_MILLIS = 500;

    private static final long IDLE_MILLIS = 5_000;
    private static final long AFTER_FAILED_LOGIN_MILLIS = 250;
    private static final long AFTER_DENIED_LOGIN_MILLIS = 2_000;

    /** After this time, another login may overtake one that has no answer. */
    private static final long SLOW_LOGIN_MILLIS = 3_000;

    /** After this time, a login gives up its place, whatever the driver and the URL say. */
    private static final long LOGIN_MILLIS = 30_000;

    /** A right that is really missing causes new logins only this often. */
    private static final long AFTER_DENIAL_MILLIS = 5_000;

    private final Connector connector;
    private final int limit;
    private final Map<String, String> ofDriver;

    /** The one that was used last comes last. */
    private final List<Link> idle = new ArrayList<>();

    private final List<Place> inUse = new ArrayList<>();
    private final List<Place> abandoned = new ArrayList<>();

    /** What each waiting thread needs, in the order of arrival. */
    private final Map<Thread, ConnectionPurpose> waiting = new LinkedHashMap<>();

    /**
     * These admit only a few statements of each kind to {@link #waiting}, because each change wakes all of them. Background
     * work gets one, so a call never queues behind more.
     */
    private final Map<ConnectionPurpose, Semaphore> entrances;

    /** When each login that is under way began. */
    private final Map<Thread, Long> logins = new HashMap<>();

    private @Nullable FailedLogin failedLogin;
    private long deniedNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(AFTER_DENIAL_MILLIS);
    private boolean closed;

    private record FailedLogin(SQLException cause, long nanos) {
        boolean delaysNext() {
            return millisSince(nanos)
                    < (SqlFailure.of(cause).isDenied() ? AFTER_DENIED_LOGIN_MILLIS : AFTER_FAILED_LOGIN_MILLIS);
        }
    }

    /** The right to run statements. No two places have the same number at the same time. */
    static final class Place {
        final int number;
        final ConnectionPurpose purpose;
        private volatile @Nullable Link link;

        private Place(int number, ConnectionPurpose purpose, @Nullable Link link) {
            this.number = number;
            this.purpose = purpose;
            this.link = link;
        }

        Link link() {
            return Objects.requireNonNull(link);
        }
    }

    public StoreConnections(Connector connector, int limit) {
        this(connector, limit, Map.of());
    }

    /** @param ofDriver further properties for its logins */
    public StoreConnections(Connector connector, int limit, Map<String, String> ofDriver) {
        this.ofDriver = ofDriver;
        this.connector = connector;
        this.limit = limit;
        this.entrances = Map.of(
                ConnectionPurpose.READ, new Semaphore(limit, true),
                ConnectionPurpose.WRITE, new Semaphore(limit, true),
                ConnectionPurpose.BACKGROUND_READ, new Semaphore(1, true),
                ConnectionPurpose.BACKGROUND_WRITE, new Semaphore(1, true));
        connector.takeFirst().ifPresent(idle::add);
    }

    /** Whether its logins ask MySQL's drivers to accept several statements in one text. */
    boolean asksForSeveralStatements() {
        return ofDriver.equals(SEVERAL_STATEMENTS);
    }

    int limit() {
        return limit;
    }

    /** Waits for a connection. It must be given back or discarded. */
    Place take(ConnectionPurpose purpose, int seconds) throws SQLException {
        Place place = enter(purpose, seconds * 1_000L);
        try {
            if (place.link == null) {
                place.link = connector.borrow();
            }
            return place;
        } finally {
            if (place.link == null) {
                free(place);
            }
        }
    }

    private Place enter(ConnectionPurpose purpose, long millis) throws SQLException {
        long began = System.nanoTime();
        Semaphore entrance = entrances.get(purpose);
        try {
            if (entrance == null) {
                return awaitPlace(purpose, began, millis);
            }
            boolean entered = !entrance.hasQueuedThreads() && entrance.tryAcquire(); // also on an interrupted thread
            if (!entered && !entrance.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
                throw busy();
            }
            try {
                return awaitPlace(purpose, began, millis);
            } finally {
                entrance.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException("interrupted while waiting for a connection", e);
        }
    }

    private synchronized Place awaitPlace(ConnectionPurpose purpose, long began, long millis)
            throws SQLException, InterruptedException {
        if (purpose.isWrite() && !idle.isEmpty()) {
            notifyAll(); // an earlier read may take a spare connection now
        }
        waiting.put(Thread.currentThread(), purpose);
        try {
            while (!closed && millisSince(began) < millis) {
                Place place = hasTurn(purpose) ? findPlace(purpose, began) : null;
                if (place != null) {
                    return place;
                }
                wait(GROW_MILLIS);
            }
            throw busy();
        } finally {
            waiting.remove(Thread.currentThread());
            notifyAll();
        }
    }

    private synchronized StoreBusyException busy() {
        return new StoreBusyException(whyNone(), failedLogin == null ? null : failedLogin.cause());
    }

    /** Whether this thread is next. Only checks and heartbeats overtake a statement that may begin. */
    private boolean hasTurn(ConnectionPurpose purpose) {
        if (!mayBegin(purpose)) {
            return false;
        }
        boolean earlier = purpose.isForChildren();
        for (Map.Entry<Thread, ConnectionPurpose> each : waiting.entrySet()) {
            ConnectionPurpose other = each.getValue();
            earlier = earlier && !each.getKey().equals(Thread.currentThread());
            if (other.isForChildren() ? (earlier && mayBegin(other)) : other.rank < purpose.rank) {
                return false;
            }
        }
        return true;
    }

    /** Keeps background work in order while it has one connection. Its reads would overtake a write for ever. */
    private boolean mayBegin(ConnectionPurpose purpose) {
        for (ConnectionPurpose first : waiting.values()) {
            if (purpose.takesTurnsWith(first, limit)) {
                return first == purpose && hasRoom(purpose);
            }
        }
        return hasRoom(purpose);
    }

    private boolean hasRoom(ConnectionPurpose purpose) {
        for (ConnectionPurpose each : ConnectionPurpose.values()) {
            if (each.covers(purpose) && takenFrom(each) >= each.shareOf(limit)) {
                return false;
            }
        }
        return true;
    }

    /** Counts the places in the share of this purpose. */
    private int takenFrom(ConnectionPurpose purpose) {
        int count = 0;
        for (Place place : taken()) {
            count += purpose.covers(place.purpose) ? 1 : 0;
        }
        return count;
    }

    private List<Place> taken() {
        return abandoned.isEmpty()
                ? inUse
                : Stream.concat(inUse.stream(), abandoned.stream()).toList();
    }

    /** Null while the caller has to wait. A place without a link borrows one. */
    private @Nullable Place findPlace(ConnectionPurpose purpose, long began) throws SQLException {
        if (purpose.isForChildren() && connector.lendsForChildren()) {
            return occupy(purpose, null);
        }
        boolean oneComesBack = !inUse.isEmpty() && inUse.stream().anyMatch(this::keepsLinkOf);
        boolean waits = oneComesBack && millisSince(began) < GROW_MILLIS;
        if (!idle.isEmpty()) {
            int last = idle.size() - 1;
            boolean spare = millisSince(idle.get(last).idleSinceNanos) > SPARE_MILLIS;
            return waits && spare && !anyWrites() ? null : occupy(purpose, idle.remove(last));
        }
        if (!waits) {
            beginLogin();
        }
        if (oneComesBack || failedLogin == null) {
            return null;
        }
        if (SqlFailure.of(failedLogin.cause()) == SqlFailure.SERVER_FULL) {
            return occupy(purpose, null); // the application's pool has got the last ones
        }
        if (failedLogin.nanos() - began > 0) {
            throw failedLogin.cause();
        }
        return null;
    }

    private boolean anyWrites() {
        return waiting.values().stream().anyMatch(ConnectionPurpose::isWrite)
                || inUse.stream().anyMatch(place -> place.purpose.isWrite());
    }

    private boolean keepsLinkOf(Place place) {
        Link link = place.link;
        return link != null && (!link.borrowed || (!connector.logsIn() && !place.purpose.isForChildren()));
    }

    private Place occupy(ConnectionPurpose purpose, @Nullable Link link) {
        BitSet numbers = new BitSet();
        taken().forEach(place -> numbers.set(place.number));
        Place place = new Place(numbers.nextClearBit(0), purpose, link);
        inUse.add(place);
        return place;
    }

    private String whyNone() {
        if (closed) {
            return "the application is closed";
        }
        if (failedLogin != null) {
            return "no connection to the database: " + failedLogin.cause().getMessage();
        }
        if (!logins.isEmpty()) {
            return "no connection to the database: the login has no answer yet";
        }
        return "all connections that distributed-supervisor.store.max-connections=" + limit + " allows are in use"
                + hintAtUnanswered();
    }

    /** The end of a message about a statement that has waited in vain. Unanswered ones keep their places and their locks. */
    synchronized String hintAtUnanswered() {
        return abandoned.isEmpty()
                ? ""
                : " (the database has not answered " + abandoned.size()
                        + " of this node's statements; check the network,"
                        + " and whether they wait for a lock, a synchronous replica or a disk)";
    }

    // ---- logins

    private void beginLogin() {
        logins.values().removeIf(began -> millisSince(began) > LOGIN_MILLIS);
        if (logins.size() + taken().size() >= limit
                || logins.values().stream().anyMatch(began -> millisSince(began) < SLOW_LOGIN_MILLIS)
                || (failedLogin != null && failedLogin.delaysNext())) {
            return;
        }
        Thread thread = DaemonThread.withoutContext("distributed-supervisor-login", this::logIn);
        thread.start();
        logins.put(thread, System.nanoTime());
    }

    private void logIn() {
        try {
            Link link = connector.open(ofDriver);
            if (!loggedIn(link)) {
                link.close();
            }
        } catch (SQLException e) {
            loginFailed(e);
        } catch (RuntimeException e) {
            loginFailed(new SQLException(e.toString(), e));
        }
    }

    /** Returns false when the connection comes too late. */
    private synchronized boolean loggedIn(Link link) {
        failedLogin = null;
        notifyAll();
        return logins.remove(Thread.currentThread()) != null && !closed && idle.add(link);
    }

    private synchronized void loginFailed(SQLException cause) {
        logins.remove(Thread.currentThread());
        failedLogin = new FailedLogin(cause, System.nanoTime());
        notifyAll();
    }

    // ---- after a statement

    /** Also closes the connections that were not needed for some time. Statements come every few seconds. */
    void giveBack(Place place) {
        Link link = place.link();
        boolean current = connector.isCurrent(link);
        List<Link> ending;
        synchronized (this) {
            ending = takeIdle(IDLE_MILLIS);
            if (!closed && keepsLinkOf(place) && current) {
                link.idleSinceNanos = System.nanoTime();
                idle.add(link);
            } else {
                ending.add(link);
            }
            free(place);
        }
        ending.forEach(Link::close);
    }

    /** Whether a new connection may have the rights that this one lacks, because the user may have been replaced. */
    synchronized boolean isWorthReplacing(Link denied) {
        if (millisSince(deniedNanos) >= AFTER_DENIAL_MILLIS) {
            deniedNanos = System.nanoTime();
        }
        return denied.openedNanos - deniedNanos <= 0;
    }

    /** Closes a connection, and the idle ones, which lead to the same server. */
    void discard(Place place, boolean mayStillRun) {
        place.link().close();
        if (keepsLinkOf(place)) {
            takeIdle(0).forEach(Link::close);
        }
        synchronized (this) {
            if (mayStillRun) {
                abandoned.add(place);
            }
            free(place);
        }
    }

    /** The places whose statements may still run on the server. */
    synchronized List<Place> abandoned() {
        return List.copyOf(abandoned);
    }

    /** Called when the server does not run the statement of an abandoned place any more. */
    synchronized void ended(Place place) {
        abandoned.remove(place);
        notifyAll();
    }

    private synchronized void free(Place place) {
        inUse.remove(place);
        notifyAll();
    }

    private synchronized List<Link> takeIdle(long leastMillis) {
        List<Link> taken = new ArrayList<>();
        idle.removeIf(link -> millisSince(link.idleSinceNanos) >= leastMillis && taken.add(link));
        return taken;
    }

    public static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        takeIdle(0).forEach(Link::close);
    }
}
