package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.placement.decisions.LeastLoadedPlacement;
import io.github.distributedsupervisor.internal.placement.decisions.PartitionOwnerPlacement;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings that must be the same on all nodes of a supervisor, because decisions or the format of messages depend
 * on them.
 */
final class CommonSettings {

    /** Fixed names for classes of this library, so that nodes of two versions agree even if a class was moved. */
    private static final Map<Class<?>, String> OWN = Map.of(
            DefaultCodec.class, "fory",
            PartitionOwnerPlacement.class, "partition-owner",
            LeastLoadedPlacement.class, "least-loaded");

    private CommonSettings() {}

    static Map<String, String> of(NodePlan plan) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("backup-count", Integer.toString(plan.settings().backupCount()));
        if (plan.database() != null) { // only then, because earlier versions would see a difference
            settings.put("cluster.type", "database");
        }
        settings.put("codec", kindOf(plan.codec()));
        settings.put("lease", plan.settings().lease().toString());
        int least = plan.settings().quorum().needed(0);
        // 1 would say that this node needs no majority
        settings.put("min-nodes", least > 1 ? Integer.toString(least) : "majority");
        settings.put("node-monitoring", plan.nodeMonitoring().name());
        settings.put("nodes", new TreeSet<>(plan.settings().nodes()).toString());
        settings.put("placement", kindOf(plan.settings().placement()));
        return settings;
    }

    /**
     * Returns a name for the class of an object. Omits the suffix of a generated class, because it differs between
     * JVMs.
     */
    private static String kindOf(Object part) {
        Class<?> type = part.getClass();
        if (OWN.containsKey(type)) {
            return OWN.get(type);
        }
        if (Proxy.isProxyClass(type)) {
            return "proxy";
        }
        String name = type.getName();
        int generated = name.indexOf("$$");
        return generated < 0 ? name : name.substring(0, generated);
    }
}
