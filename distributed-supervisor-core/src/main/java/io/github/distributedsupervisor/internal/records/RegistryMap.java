package io.github.distributedsupervisor.internal.records;

import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.config.MergePolicyConfig;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens the Hazelcast map with the records of a supervisor. Configures it if the application has not, and refuses a
 * configuration that would lose records. Notes which of the records of a member have changed.
 */
public final class RegistryMap {

    private static final String STORED = "distributed-supervisor.stored";
    private static final String CHANGES = "distributed-supervisor.record-changes";

    private RegistryMap() {}

    static MapOpener.Opened<RecordValue> open(
            HazelcastInstance hazelcast, String supervisor, int backupCount, boolean stored) {
        String mapName = supervisor + ".children";
        MapConfig own = new MapConfig(mapName)
                .setInMemoryFormat(InMemoryFormat.BINARY)
                .setBackupCount(backupCount)
                .setMergePolicyConfig(new MergePolicyConfig().setPolicy(RecordMergePolicy.class.getName()));
        if (stored) {
            own.setMapStoreConfig(mark());
        }
        // a matching pattern in the original configuration takes precedence over a map that is added later
        return MapOpener.open(hazelcast, own, applying -> {
            refuseLossy(mapName, applying, backupCount);
            if (applying.getName().equals(mapName)) {
                refuseOtherStore(applying, stored);
            }
        });
    }

    /** Notes the change of a record that this member owns. Called on partition threads. */
    public static void changed(@Nullable HazelcastInstance owner, String name) {
        if (owner != null) {
            changes(owner).add(name);
        }
    }

    static Changes changes(HazelcastInstance owner) {
        return (Changes) owner.getUserContext().computeIfAbsent(CHANGES, key -> new Changes());
    }

    /** The names of the latest changes, in the maps of all supervisors together. Any thread. */
    static final class Changes {

        static final int KEPT = 32_768;

        private final String[] names = new String[KEPT];
        private long count;

        synchronized void add(String name) {
            names[(int) (count++ % KEPT)] = name;
        }

        synchronized long count() {
            return count;
        }

        /** The names between two counts; null when some of them are no longer kept. */
        @Nullable
        Set<String> between(long from, long to) {
            Set<String> changed = new HashSet<>();
            // without the lock, so that no partition thread waits; the count then tells whether a name was overwritten
            for (long i = from; i < Math.min(to, from + KEPT); i++) {
                changed.add(names[(int) (i % KEPT)]);
            }
            return count() - from > KEPT ? null : changed;
        }
    }

    /** Marks the map of the database set-up, so that other nodes can check it. Hazelcast itself uses no store. */
    private static MapStoreConfig mark() {
        return new MapStoreConfig().setEnabled(false).setProperty(STORED, "true");
    }

    private static void refuseLossy(String mapName, MapConfig map, int backupCount) {
        String records = "the Hazelcast map '" + mapName + "'"
                + (map.getName().equals(mapName) ? "" : ", which is configured as '" + map.getName() + "',")
                + " holds the records of children and must keep them";
        boolean evicts = map.getEvictionConfig().getEvictionPolicy() != EvictionPolicy.NONE;
        if (evicts
                || map.getTimeToLiveSeconds() > 0
                || map.getMaxIdleSeconds() > 0
                || map.getNearCacheConfig() != null) {
            throw new UnfitHazelcastException(
                    Reason.LOSES_RECORDS,
                    records + ": configure it without eviction, time-to-live, max-idle and near cache");
        }
        boolean mergesOtherwise = !RecordMergePolicy.class
                .getName()
                .equals(map.getMergePolicyConfig().getPolicy());
        if (mergesOtherwise || map.getBackupCount() < Math.min(1, backupCount)) {
            throw new UnfitHazelcastException(
                    Reason.LOSES_RECORDS,
                    records
                            + " when a node is lost and when a split ends: remove it from the configuration of Hazelcast, or"
                            + " configure it by its whole name, with a backup and the merge policy "
                            + RecordMergePolicy.class.getName());
        }
    }

    private static void refuseOtherStore(MapConfig map, boolean wanted) {
        boolean stored = map.getMapStoreConfig().getProperty(STORED) != null;
        if (stored && !wanted) {
            throw new UnfitHazelcastException(
                    Reason.OTHER_STORE,
                    "the other nodes keep the records of '" + map.getName()
                            + "' in a database and this node has none: give all nodes the same set-up");
        }
        if (wanted && !stored) {
            throw new UnfitHazelcastException(
                    Reason.OTHER_STORE,
                    "the Hazelcast map '" + map.getName()
                            + "' is in use without a database, or configured by the application: remove it from the configuration"
                            + " of Hazelcast, and stop all nodes before you add a database");
        }
    }
}
