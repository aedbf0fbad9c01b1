package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.cluster.Member;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.DifferentSettingsException;
import io.github.distributedsupervisor.exception.DifferentSettingsException.Difference;
import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.Announcement;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The name and the build of a node, and the settings that must be the same on all nodes.
 *
 * @param name the readable name; null when the address is used instead
 * @param build the build of its application
 * @param settings the values of the settings by name, in a fixed order
 */
public record NodeIdentity(@Nullable String name, String build, Map<String, String> settings) {

    private static final Set<NodeState> DRAINING =
            EnumSet.of(NodeState.DRAINING, NodeState.EVICTING, NodeState.RESTING);
    private static final String NONE = "none";
    private static final String LEASE = "lease";
    /** The settings that may differ during a rolling restart. */
    private static final Set<String> MAY_DIFFER = Set.of(LEASE, "min-nodes");

    /** The announced lines that are no settings. Nodes of 0.7.0 send the first four, and leave out the last one too. */
    private static final Set<String> NOTES = Set.of("format", "entities", "transactions", "cluster.records", "release");

    /** A release before 0.7.0 takes this line for a setting that it lacks, and so does not join. */
    private static final String RELEASE = "release=0.7.0 or later (" + Announcement.REMEDY + ")\n";

    public String nameOf(Member member) {
        return name != null ? name : addressOf(member);
    }

    /** The settings as text for announcements, with one line for each. */
    String settingsText() {
        StringBuilder text = new StringBuilder();
        settings.forEach((setting, value) ->
                text.append(setting).append('=').append(value).append('\n'));
        return text.append(RELEASE).toString();
    }

    private static Map<String, String> parse(String settingsText) {
        Map<String, String> settings = new TreeMap<>();
        settingsText.lines().forEach(line -> {
            int end = line.indexOf('=');
            settings.put(end < 0 ? line : line.substring(0, end), line.substring(end + 1));
        });
        return settings;
    }

    /** The lease in the settings of another node; zero when they do not contain it. */
    static Duration leaseIn(String settingsText) {
        String lease = parse(settingsText).get(LEASE);
        return lease == null ? Duration.ZERO : Duration.parse(lease);
    }

    /**
     * Throws an exception when a node has a release that is too old, or a ready node has different settings. Only logs a
     * warning for settings that may differ during a rolling restart.
     */
    void requireSameAs(Collection<Announcement> others, Logger log) {
        for (Announcement other : others) {
            if (other.isTooOld() && other.state() != NodeState.ABSENT) { // one that is still joining gives up itself
                throw new IllegalStateException("this node cannot join, because node '" + LogText.of(other.name())
                        + "' has a release of this library that is too old. " + Announcement.REMEDY);
            }
            List<Difference> differences =
                    other.state() == NodeState.READY ? differencesFrom(other.settings()) : List.of();
            if (!differences.stream().allMatch(NodeIdentity::mayDiffer)) {
                throw new DifferentSettingsException(other.name(), differences);
            }
            if (!differences.isEmpty()) {
                log.warn(
                        "node '{}' has different settings: {}. Use the same settings on all nodes, and restart those with"
                                + " other ones. Until then the longer lease and the lower min-nodes apply",
                        other.name(),
                        differences);
            }
        }
    }

    /** A node that announces {@code min-nodes=1} runs children without a majority, so it can share no cluster. */
    static boolean mayDiffer(Difference difference) {
        return MAY_DIFFER.contains(difference.setting()) && !difference.there().equals("1");
    }

    /** The differences between the settings of this node and those of another node. */
    List<Difference> differencesFrom(String settingsText) {
        Map<String, String> there = parse(settingsText);
        Set<String> all = new TreeSet<>(settings.keySet());
        all.addAll(there.keySet());
        all.removeAll(NOTES);
        return all.stream()
                .map(setting -> new Difference(
                        setting, settings.getOrDefault(setting, NONE), there.getOrDefault(setting, NONE)))
                .filter(difference -> !difference.here().equals(difference.there()))
                .toList();
    }

    public static String addressOf(Member member) {
        return member.getAddress().getHost() + ":" + member.getAddress().getPort();
    }

    static SupervisorNode describe(Member member, Announcement announcement) {
        boolean draining = DRAINING.contains(announcement.state());
        return new SupervisorNode(
                announcement.node(),
                announcement.name(),
                addressOf(member),
                member.localMember(),
                draining,
                member.getAttribute(SupervisorNode.VERSION),
                announcement.build().equals(Builds.UNNAMED) ? null : announcement.build());
    }
}
