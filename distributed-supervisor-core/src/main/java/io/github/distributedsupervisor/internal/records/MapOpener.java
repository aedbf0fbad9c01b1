package io.github.distributedsupervisor.internal.records;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.map.IMap;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens a map with a configuration that is added to a running member.
 *
 * <p>A member that merges into another cluster drops all such configurations, and gets them back only at the end of the
 * merge. Meanwhile it answers with the configuration "default", and a map that is opened then keeps that one for good.
 * Nodes that start together often merge just when they open their maps.
 */
final class MapOpener implements LifecycleListener {

    /** What Hazelcast answers for a map that no name or pattern matches. */
    private static final String FALLBACK = "default";

    private static final long PATIENCE_SECONDS = 300;
    private static final long PAUSE_MILLIS = 100;

    private final HazelcastInstance hazelcast;
    private final MapConfig own;
    private final Consumer<MapConfig> check;
    private boolean merging;

    /** A map, and the configuration with which it was opened. */
    record Opened<V>(IMap<String, V> map, MapConfig config) {}

    private MapOpener(HazelcastInstance hazelcast, MapConfig own, Consumer<MapConfig> check) {
        this.hazelcast = hazelcast;
        this.own = own;
        this.check = check;
    }

    /**
     * @param own is added unless a configuration has exactly this name
     * @param check can refuse the configuration that applies, which may also be a pattern of the application
     */
    static <V> Opened<V> open(HazelcastInstance hazelcast, MapConfig own, Consumer<MapConfig> check) {
        MapOpener opener = new MapOpener(hazelcast, own, check);
        UUID registration = hazelcast.getLifecycleService().addLifecycleListener(opener);
        try {
            return opener.open();
        } finally {
            if (hazelcast.getLifecycleService().isRunning()) {
                hazelcast.getLifecycleService().removeLifecycleListener(registration);
            }
        }
    }

    private <V> Opened<V> open() {
        long began = System.nanoTime();
        do {
            Config config = hazelcast.getConfig();
            if (!isMerging() && !config.findMapConfig(own.getName()).getName().equals(own.getName())) {
                config.addMapConfig(own); // waits for other members, so it must not hold back a merge
            }
            Opened<V> opened = openOrPause(config);
            if (opened != null) {
                return opened;
            }
        } while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS));
        throw notOpened("its member has been merging with another cluster for " + PATIENCE_SECONDS + " s");
    }

    private synchronized <V> @Nullable Opened<V> openOrPause(Config config) {
        MapConfig applying = config.findMapConfig(own.getName());
        if (!merging && !applying.getName().equals(FALLBACK)) {
            check.accept(applying);
            return new Opened<>(hazelcast.getMap(own.getName()), applying);
        }
        try {
            TimeUnit.MILLISECONDS.timedWait(this, PAUSE_MILLIS);
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw notOpened("the thread was interrupted while its member was merging with another cluster");
        }
    }

    private NodeUnavailableException notOpened(String why) {
        return new NodeUnavailableException(
                "the Hazelcast map '" + own.getName() + "' was not opened, because " + why + ". Start the node again");
    }

    private synchronized boolean isMerging() {
        return merging;
    }

    /** Hazelcast begins the merge when this method returns, and so not while the map is being opened. */
    @Override
    public synchronized void stateChanged(LifecycleEvent event) {
        switch (event.getState()) {
            case MERGING -> merging = true;
            case MERGED, MERGE_FAILED -> merging = false;
            default -> {}
        }
    }
}
