package io.github.distributedsupervisor.internal.placement.decisions;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which build of the application each node has, and the rules that choose between builds. The {@link Placer} then
 * chooses among the nodes of one build.
 *
 * @param byNode the builds of the nodes, also of those that have recently left
 * @param traffic that of the living nodes
 * @param oldestFirst the living nodes, in the order in which they joined
 * @param recovers whether this node was {@link NodeState#HANGING} a moment ago
 */
public record Builds(
        Map<String, String> byNode, Map<String, Traffic> traffic, List<String> oldestFirst, boolean recovers) {

    /** The build of the nodes that announce none, as those of 0.7.0. Their traffic is not known. */
    public static final String UNNAMED = "";

    /** A cluster in which no node announces a build. */
    public static final Builds NONE = new Builds(Map.of(), Map.of(), List.of(), false);

    /** Nodes that a common cause has hindered have all announced its end by then. */
    public static final long RECOVERY_MILLIS = 5_000;

    /** A build outweighs another that has less than this part of its traffic. Builds with similar shares never do. */
    private static final int OUTWEIGHS = 4;

    /** A younger build with this part of the traffic of an older one is about to replace it. A canary has less. */
    private static final int REPLACES = 5;

    public String of(String node) {
        return byNode.getOrDefault(node, UNNAMED);
    }

    /** After the loss of a node, whose build is still known. */
    Builds without(String lost) {
        Map<String, Traffic> rest = new HashMap<>(traffic);
        rest.remove(lost);
        return new Builds(
                byNode,
                rest,
                oldestFirst.stream().filter(node -> !node.equals(lost)).toList(),
                recovers);
    }

    /**
     * The nodes of one build: of the wanted one if it has any, otherwise of the {@linkplain #leadOf leading} one.
     *
     * @param wanted null when nobody asks
     */
    Set<String> select(Set<String> nodes, @Nullable String wanted) {
        Set<String> builds = buildsOf(nodes);
        if (builds.size() <= 1) {
            return nodes;
        }
        String chosen = wanted != null && builds.contains(wanted) ? wanted : leadOf(builds);
        Set<String> selected = new TreeSet<>(nodes);
        selected.removeIf(node -> !of(node).equals(chosen));
        return selected;
    }

    /** The build among these nodes that gets the work for which nobody asks; null without a node. */
    public @Nullable String leadingAmong(Set<String> nodes) {
        return nodes.isEmpty() ? null : leadOf(buildsOf(nodes));
    }

    /** The nodes of the wanted build, of the leading one, and of all that have traffic. An idle build is left out. */
    public Set<String> inUse(Set<String> nodes, String wanted) {
        Set<String> leading = select(nodes, null);
        Set<String> used = new TreeSet<>(nodes);
        used.removeIf(node -> !of(node).equals(wanted)
                && !leading.contains(node)
                && trafficOf(of(node)).significant() == 0);
        return used;
    }

    /**
     * The build that gets the children of a node that leaves or is lost; null when its build is not known. They stay in
     * their build, unless that is being replaced. Otherwise a rolling update would pass them from one old node to the
     * next, until the last one has them all.
     *
     * @param able the nodes that could take them
     * @param inOrder whether the node leaves in order, as in a deployment
     */
    @Nullable
    String heirOf(String former, Set<String> able, boolean inOrder) {
        String own = byNode.get(former);
        Set<String> others = buildsOf(able);
        if (own != null) {
            others.remove(own);
        }
        if (own == null || others.isEmpty()) {
            return own;
        }
        String rival = leadOf(others);
        long ofRival = trafficOf(rival).significant();
        long ofOwn = trafficOf(own).recent();
        // with many old nodes, the first new one has little of the whole, but about as much as each of them
        boolean hasItsShare = ofRival * REPLACES > ofOwn || 2 * ofRival * sizeOf(own) > ofOwn * sizeOf(rival);
        boolean replaces = inOrder && youngestOf(rival) > youngestOf(own) && hasItsShare;
        return replaces || (!own.equals(UNNAMED) && ofRival > ofOwn * OUTWEIGHS) ? rival : own;
    }

    /**
     * Whether a running child moves to the build of its caller. The traffic decides the direction, so that two builds
     * which both get requests do not pass a child back and forth.
     *
     * @param quietMillis for how long the build of its host has not called it
     */
    public boolean attracts(String caller, String host, long quietMillis) {
        if (caller.equals(host) || caller.equals(UNNAMED) || host.equals(UNNAMED)) {
            return false;
        }
        Traffic ofCaller = trafficOf(caller);
        Traffic ofHost = trafficOf(host);
        return ofHost.recent() == 0
                ? ofCaller.lastAt() > ofHost.lastAt()
                : ofCaller.recent() > ofHost.recent() * OUTWEIGHS && quietMillis >= Traffic.WINDOW_MILLIS;
    }

    /** Whether several builds get requests, as during a rolling update. */
    boolean shareTraffic() {
        return buildsOf(traffic.keySet()).stream()
                        .filter(build -> trafficOf(build).significant() > 0)
                        .count()
                > 1;
    }

    /**
     * The build for work that nobody asks for, such as a reminder. It has the most traffic. In a quiet time, it is the
     * one that last had steady traffic. Without any traffic, or if that of one build is not known, it is the oldest.
     */
    private String leadOf(Set<String> builds) {
        Comparator<String> byAge =
                Comparator.<String>comparingInt(build -> -oldestOf(build)).thenComparing(Comparator.naturalOrder());
        Comparator<String> byTraffic = Comparator.comparing(
                this::trafficOf,
                Comparator.comparingLong(Traffic::significant)
                        .thenComparingLong(Traffic::steadyAt)
                        .thenComparingLong(Traffic::lastAt));
        return builds.stream()
                .max(builds.contains(UNNAMED) ? byAge : byTraffic.thenComparing(byAge))
                .orElseThrow();
    }

    private Set<String> buildsOf(Set<String> nodes) {
        Set<String> builds = new TreeSet<>();
        nodes.forEach(node -> builds.add(of(node)));
        return builds;
    }

    private Traffic trafficOf(String build) {
        return traffic.entrySet().stream()
                .filter(each -> of(each.getKey()).equals(build))
                .map(Map.Entry::getValue)
                .reduce(Traffic.NONE, Traffic::plus);
    }

    private long sizeOf(String build) {
        return oldestFirst.stream().map(this::of).filter(build::equals).count();
    }

    private int oldestOf(String build) {
        return oldestFirst.stream().map(this::of).toList().indexOf(build);
    }

    private int youngestOf(String build) {
        return oldestFirst.stream().map(this::of).toList().lastIndexOf(build);
    }
}
