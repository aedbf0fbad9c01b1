package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Knows what the children of each node may be waiting for, such as a connection of an exhausted pool. Each node asks its
 * application regularly and announces the result, because a caller's timeout must be explained without another request.
 */
public final class Bottlenecks {

    private static final Logger LOG = LogText.logger(Bottlenecks.class);
    private static final long PAUSE_MILLIS = 250;

    /** The first callers that give up may end the bottleneck, which has also delayed the others. */
    private static final long KEPT_MILLIS = 5_000;

    private static final int LONGEST = 1_000;

    private final NodeDirectory directory;
    private final Time time;
    private volatile String own = "";
    private long seenMillis;

    public Bottlenecks(NodeDirectory directory, Time time) {
        this.directory = directory;
        this.time = time;
    }

    /** The timer must run its actions on one thread that may run user code. */
    public void watch(Supplier<Optional<String>> application, Timer timer) {
        timer.after(PAUSE_MILLIS, () -> {
            try {
                application.get().ifPresentOrElse(this::see, this::seeNone);
            } catch (RuntimeException e) {
                LOG.debug("could not look for a bottleneck", e);
            } finally {
                watch(application, timer);
            }
        });
    }

    private void see(String bottleneck) {
        seenMillis = time.millis();
        announce(bottleneck.substring(0, Math.min(LONGEST, bottleneck.length())));
    }

    private void seeNone() {
        if (time.millis() - seenMillis >= KEPT_MILLIS) {
            announce("");
        }
    }

    private void announce(String bottleneck) {
        if (!bottleneck.equals(own)) {
            own = bottleneck;
            directory.announceBottleneck(bottleneck);
        }
    }

    /** A sentence to be appended to a message about a child of this node; empty when nothing is known. */
    String here() {
        String bottleneck = own;
        return bottleneck.isEmpty() ? "" : sentence(directory.localNode().name(), bottleneck);
    }

    /** Like {@link #here}, for a child on any other node. */
    String elsewhere() {
        return directory.others().stream()
                .filter(node -> !node.bottleneck().isEmpty())
                .findFirst()
                .map(node -> sentence(node.name(), node.bottleneck()))
                .orElse("");
    }

    /** Like {@link #here}, for a child that has no node yet. */
    String anywhere() {
        String here = here();
        return here.isEmpty() ? elsewhere() : here;
    }

    private static String sentence(String node, String bottleneck) {
        return LogText.of(". Note that on node '" + node + "', " + bottleneck);
    }
}
