package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.NodeRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Keeps the throughput and the backlog of each listener over the last five minutes, so that the console can plot them as
 * soon as it is opened. Each sample asks the nodes for their counters, and runs no statement.
 */
final class ListenerTrends implements AutoCloseable {

    private static final Logger LOG = LogText.logger(ListenerTrends.class);
    private static final long PERIOD_MILLIS = 5_000;
    private static final int KEPT = 60;

    private final Map<String, Samples> bySupervisor = new ConcurrentHashMap<>();
    private @Nullable ScheduledExecutorService timer;

    /**
     * One sample. A number is null if it was not known.
     *
     * @param at in epoch millis
     * @param rate the events per second that all nodes have handled since the sample before
     */
    record Point(long at, @Nullable Double rate, @Nullable Long waiting) {}

    /** The points of each listener, and the counters from which the next rates follow. */
    record Samples(long at, Map<String, Map<String, Long>> handled, Map<String, List<Point>> points) {

        static final Samples NONE = new Samples(0, Map.of(), Map.of());

        /** Adds a sample. The backlogs are null if they are not known. */
        Samples with(long now, Inventory.Types types, @Nullable Map<String, MessageBacklog> backlogs) {
            // a node that was not asked last time has nothing to compare with
            boolean comparable = types.complete()
                    && now > at
                    && handled.keySet().containsAll(types.handled().keySet());
            Map<String, Long> events = new HashMap<>();
            points.keySet().forEach(listener -> events.put(listener, 0L));
            types.handled()
                    .forEach((node, counters) -> counters.forEach((listener, count) -> events.merge(
                            listener,
                            count - handled.getOrDefault(node, Map.of()).getOrDefault(listener, count),
                            Long::sum)));
            Map<String, List<Point>> longer = new HashMap<>();
            events.forEach((listener, count) -> {
                MessageBacklog backlog = backlogs == null ? null : backlogs.getOrDefault(listener, MessageBacklog.NONE);
                Point point = new Point(
                        now,
                        comparable ? Math.round(100_000.0 * count / (now - at)) / 100.0 : null,
                        backlog == null ? null : backlog.due() + backlog.deadLetters());
                List<Point> earlier = points.getOrDefault(listener, List.of());
                longer.put(
                        listener,
                        Stream.concat(earlier.stream().skip(earlier.size() < KEPT ? 0 : 1), Stream.of(point))
                                .toList());
            });
            return new Samples(now, types.handled(), longer);
        }
    }

    /** Begins to take samples. Without a database there are no listeners, and then no thread either. */
    synchronized void start(Supervisors supervisors) {
        List<DistributedSupervisor> withDatabase = supervisors.all().stream()
                .filter(each -> each.operations() instanceof Inventory
                        && each.operations().role().isPresent())
                .toList();
        if (!withDatabase.isEmpty()) {
            CustomizableThreadFactory threads = new CustomizableThreadFactory("supervisor-console-");
            threads.setDaemon(true);
            timer = Executors.newSingleThreadScheduledExecutor(threads);
            var unused = timer.scheduleWithFixedDelay(
                    () -> withDatabase.forEach(this::sample), PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void sample(DistributedSupervisor supervisor) {
        try {
            NodeRole role = supervisor.operations().role().orElseThrow();
            if (role.kind() != NodeRole.Kind.STANDBY && supervisor.operations() instanceof Inventory inventory) {
                Inventory.Types types = inventory.types();
                Map<String, MessageBacklog> backlogs = role.databaseProblem() == null
                        ? supervisor.operations().messages().recentBacklogByType()
                        : null;
                Samples before = bySupervisor.getOrDefault(supervisor.name(), Samples.NONE);
                bySupervisor.put(supervisor.name(), before.with(System.currentTimeMillis(), types, backlogs));
            }
        } catch (RuntimeException e) {
            LOG.debug("the plots of the listeners of '{}' lack a sample", supervisor.name(), e);
        }
    }

    /** Returns the points of a listener, oldest first. */
    List<Point> of(String supervisor, String listener) {
        return bySupervisor.getOrDefault(supervisor, Samples.NONE).points().getOrDefault(listener, List.of());
    }

    @Override
    public synchronized void close() {
        if (timer != null) {
            timer.shutdownNow();
        }
    }
}
