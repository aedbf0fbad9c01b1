package io.github.distributedsupervisor.sample.board;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.sample.feed.Instrument;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/**
 * Keeps the nodes and feeds that the supervisor reported last. Reading them can take long when a node fails, and the
 * page must not wait for that. So one thread reads them regularly, and all others use its last result.
 */
@Component
class ClusterWatch implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(ClusterWatch.class);
    private static final int PERIOD_MILLIS = 300;

    private final DistributedSupervisor supervisor;
    private final TickTopic ticks;
    private final ScheduledExecutorService timer;
    private volatile Report report = new Report(List.of(), Map.of());
    private volatile boolean running;

    ClusterWatch(DistributedSupervisor supervisor, TickTopic ticks) {
        this.ticks = ticks;
        this.supervisor = supervisor;
        this.timer = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "cluster-watch");
            thread.setDaemon(true);
            return thread;
        });
    }

    Report report() {
        return report;
    }

    @Override
    public void start() {
        running = true;
        timer.scheduleWithFixedDelay(this::read, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void stop() {
        running = false;
        timer.shutdownNow();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private void read() {
        try {
            ticks.announce();
            Map<String, ChildInfo> feeds = new HashMap<>();
            Instrument.ALL.forEach(instrument ->
                    supervisor.whereis(instrument.symbol()).ifPresent(feed -> feeds.put(instrument.symbol(), feed)));
            report = new Report(supervisor.nodes(), feeds);
        } catch (RuntimeException e) {
            log.debug("the cluster cannot be read now; the last report stays", e);
        }
    }

    /**
     * The result of one reading.
     *
     * @param nodes all nodes
     * @param feeds the feeds that run or are about to start, by symbol
     */
    record Report(List<SupervisorNode> nodes, Map<String, ChildInfo> feeds) {}
}
