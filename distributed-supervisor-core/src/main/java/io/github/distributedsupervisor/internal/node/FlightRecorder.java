package io.github.distributedsupervisor.internal.node;

import com.hazelcast.config.Config;
import com.hazelcast.config.RingbufferConfig;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.ChildReport.RunReport;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.HistoryEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records what happens to the children of this node, and to nodes. It gets events like any other listener, so it does
 * not delay the supervisor. At most once a second it writes new events to {@link EventRing}s. One ring has the latest
 * events of all children and nodes. Each of the others has the events of a group of children, so that a search for one
 * child reads only one ring.
 */
public final class FlightRecorder implements SupervisorListener {

    private static final int GROUPS = 16;
    private static final long WRITE_MILLIS = 1_000;
    private static final long LOST_LATELY_MILLIS = 60_000;
    private static final int LONGEST_FAILURE = 300;

    private final String node;
    private final Time time;
    private final Threads threads;
    private final Timer timer;
    private final Predicate<String> recordsNode;
    private final List<EventRing> groups = new ArrayList<>();
    private final EventRing latest;
    private final Map<EventRing, RingEraser> erasers = new ConcurrentHashMap<>();
    private final RecentRuns runs = new RecentRuns();
    private final AtomicBoolean writesSoon = new AtomicBoolean();
    private volatile @Nullable Loss loss;

    /** The last loss of another node. */
    private record Loss(String node, long heardMillis, long atMillis) {}

    /**
     * @param node the name of this node
     * @param recordsNode whether this node is the one that records when the node with the given id leaves
     */
    public FlightRecorder(
            HazelcastInstance hazelcast,
            String supervisor,
            Settings settings,
            String node,
            Time time,
            Threads threads,
            Predicate<String> recordsNode) {
        this.node = node;
        this.recordsNode = recordsNode;
        this.time = time;
        this.threads = threads;
        this.timer = threads.timer();
        int backups = Math.min(1, settings.backupCount());
        int capacity = Math.max(1, settings.historySize() / GROUPS);
        configure(hazelcast.getConfig(), supervisor + ".history.*", capacity, backups);
        for (int i = 0; i < GROUPS; i++) {
            groups.add(ring(hazelcast, supervisor + ".history." + i, capacity, threads));
        }
        String all = supervisor + ".latest-history";
        configure(hazelcast.getConfig(), all, EventRing.BATCH, backups);
        this.latest = ring(hazelcast, all, EventRing.BATCH, threads);
    }

    private static EventRing ring(HazelcastInstance hazelcast, String name, int capacity, Threads threads) {
        return new EventRing(hazelcast.getRingbuffer(name), capacity, threads.timer(), threads.queries());
    }

    /** Configures a ringbuffer. The size on the first node of the cluster counts, because it cannot change later. */
    private static void configure(Config config, String name, int capacity, int backups) {
        if (!config.findRingbufferConfig(name).getName().equals(name)) {
            config.addRingBufferConfig(
                    new RingbufferConfig(name).setCapacity(capacity).setBackupCount(backups));
        }
    }

    // ---- incoming events

    @Override
    public void childStarted(ChildId id, String type, StartReason reason) {
        Loss lost = reason == StartReason.FAILOVER ? lossLately() : null;
        Kind kind = switch (reason) {
            case FIRST -> Kind.STARTED;
            case RESTART -> Kind.RESTARTED;
            case FAILOVER -> Kind.FAILED_OVER;
            case HANDOFF -> Kind.MOVED;
            case WAKE -> Kind.WOKEN;
        };
        if (lost == null) {
            tell(id, kind, null, null, null);
        } else {
            tell(id, kind, lost.node(), Duration.ofMillis(time.millis() - lost.heardMillis()), null);
        }
    }

    private @Nullable Loss lossLately() {
        Loss lost = loss;
        return lost == null || time.millis() - lost.atMillis() > LOST_LATELY_MILLIS ? null : lost;
    }

    @Override
    public void childStopped(ChildId id, String type, StopReason reason, @Nullable Throwable failure) {
        Kind kind = switch (reason) {
            case CRASHED -> Kind.CRASHED;
            case NORMAL -> Kind.ENDED;
            case TERMINATED -> Kind.TERMINATED;
            case HANDOFF, NODE_STOPPING -> Kind.HANDED_OFF;
            case PASSIVATED -> Kind.FELL_ASLEEP;
            case SUPERSEDED -> Kind.REPLACED;
            case FENCED -> Kind.CUT_OFF;
        };
        tell(id, kind, null, null, failure == null ? null : LogText.of(FailureText.summaryOf(failure)));
    }

    @Override
    public void childQuarantined(ChildId id, String type, List<ChildFailure> failures) {
        String last =
                failures.isEmpty() ? null : failures.get(failures.size() - 1).summary();
        tell(id, Kind.QUARANTINED, null, null, last);
    }

    /**
     * Adds only failed runs to the latest events of all children and nodes. Successful runs would displace more
     * important events there.
     */
    @Override
    public void childRan(ChildId id, String type, String schedule, RunReport run) {
        String failure = run.failure();
        if (runs.isNew(id.name(), schedule, failure != null, time.millis())) {
            byte[] event = toBytes(id, Kind.RAN, null, null, failure, schedule);
            groupOf(id.name()).add(event);
            if (failure != null) {
                latest.add(event);
            }
            writeSoon();
        }
    }

    @Override
    public void nodeTerminating(SupervisorNode leaving, String reason, Map<String, ChildStatus> children) {
        if (recordsNode.test(leaving.id())) {
            tell(leaving, Kind.NODE_LEAVING);
        }
    }

    /**
     * Called for each node that joins, unlike {@link #nodeUp}, which depends on the node monitoring. Each node records
     * only that it joined itself.
     */
    public void joined(SupervisorNode up) {
        erasers.values().forEach(RingEraser::begin); // it may return from a split, with the events of purged children
        if (up.local()) {
            tell(up, Kind.NODE_UP);
        }
    }

    /**
     * Called for each node that has left or was lost, unlike {@link #nodeDown}, which depends on the node monitoring.
     * Only one node records it.
     *
     * @param heardMillis when this node last heard from it, by {@link Time#millis}
     */
    public void left(SupervisorNode down, long heardMillis) {
        loss = new Loss(down.name(), heardMillis, time.millis());
        timer.execute(
                () -> { // the caller may hold a lock
                    if (recordsNode.test(down.id())) {
                        tell(down, Kind.NODE_DOWN);
                    }
                });
    }

    // ---- operators

    public void stateReplaced(ChildId id) {
        tell(id, Kind.STATE_REPLACED, null, null, null);
    }

    /** Removes the events of a child up to an incarnation. Completes when no node of this version shows them any more. */
    public CompletableFuture<?> purge(String child, long incarnation) {
        PurgeMark mark = PurgeMark.of(child, incarnation);
        return CompletableFuture.allOf(erase(groupOf(child), mark), erase(latest, mark));
    }

    private CompletableFuture<?> erase(EventRing ring, PurgeMark mark) {
        return erasers.computeIfAbsent(ring, same -> new RingEraser(ring, timer))
                .erase(mark);
    }

    // ---- writing

    private void tell(
            ChildId id, Kind kind, @Nullable String from, @Nullable Duration downtime, @Nullable String failure) {
        boolean linked = LinkedNames.isLinked(id.name());
        if (linked && kind != Kind.CRASHED) {
            return; // it comes and goes with its parent
        }
        byte[] event = toBytes(id, kind, from, downtime, failure, null);
        if (!linked) { // the purge of its parent would not reach that ring
            groupOf(id.name()).add(event);
        }
        latest.add(event);
        writeSoon();
    }

    private byte[] toBytes(
            ChildId id,
            Kind kind,
            @Nullable String from,
            @Nullable Duration downtime,
            @Nullable String failure,
            @Nullable String schedule) {
        String text = failure == null || failure.length() <= LONGEST_FAILURE
                ? failure
                : failure.substring(0, LONGEST_FAILURE);
        return EventFormat.toBytes(
                new HistoryEvent(now(), kind, id.name(), id.incarnation(), node, from, downtime, text, schedule));
    }

    private void tell(SupervisorNode about, Kind kind) {
        latest.add(EventFormat.toBytes(new HistoryEvent(now(), kind, null, 0, about.name(), null, null, null, null)));
        writeSoon();
    }

    private Instant now() {
        return Instant.ofEpochMilli(time.epochMillis());
    }

    private EventRing groupOf(String child) {
        return groups.get(Math.floorMod(child.hashCode(), GROUPS));
    }

    private void writeSoon() {
        if (!writesSoon.getAndSet(true)) {
            timer.after(Duration.ofMillis(WRITE_MILLIS), this::write, this::write);
        }
    }

    /** Writes the new events now. Does not wait for the result. */
    public void write() {
        writesSoon.set(false);
        groups.forEach(group -> group.write(this::writeSoon));
        latest.write(this::writeSoon);
    }

    // ---- reading

    /** The events of a child, newest first. */
    public CompletableFuture<List<HistoryEvent>> of(String child) {
        return groupOf(child)
                .read()
                .thenApplyAsync(
                        events -> Timeline.of(events.stream()
                                .filter(event -> child.equals(event.child()))
                                .toList()),
                        Runnable::run);
    }

    /** The latest events of all children and nodes, newest first. */
    public CompletableFuture<List<HistoryEvent>> latest() {
        return latest.read().thenApplyAsync(Timeline::of, Runnable::run);
    }

    /**
     * Passes new events of the whole cluster to a listener until the supervisor is closed. Each listener has its own
     * thread.
     */
    public void tell(Consumer<HistoryEvent> listener) {
        Timer thread = threads.ownThread("history");
        thread.execute(new LatestEvents(latest, listener, thread));
    }
}
