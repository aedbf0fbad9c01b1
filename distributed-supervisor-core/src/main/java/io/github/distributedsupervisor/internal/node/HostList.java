package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The setting {@code nodes}, which says which nodes accept children. */
record HostList(Set<String> entries, NodeDirectory directory) {

    static final String ONLY_DRAINED = "this node is drained, and no other node takes children. Start another node, or"
            + " send the action 'undrain' to this one";

    private static final Logger LOG = LogText.logger(HostList.class);
    private static final Pattern WRONG_SEPARATOR = Pattern.compile("[;|,\\s]");

    boolean includesThisNode() {
        SupervisorNode local = directory.localNode();
        return entries.isEmpty() || entries.contains(local.name()) || entries.contains(local.address());
    }

    /** Says at the start why this node takes no children. */
    void report() {
        if (includesThisNode()) {
            return;
        }
        String problem = problem();
        String mistake = likelyMistake(entries, directory.localNode());
        if (problem != null) {
            LOG.warn("no child can start: {}", problem);
        } else {
            LOG.info(
                    "this node takes no children: it is not one of {}{}",
                    entries,
                    mistake == null ? "" : ". " + mistake);
        }
    }

    /** Names the choice of the application or an operator that leaves no node for children; null if there is none. */
    @Nullable
    String whyNoHost(boolean joined) {
        String ofList = problem();
        if (ofList != null || !directory.view().readyNodes().isEmpty()) {
            return ofList;
        }
        if (!joined) {
            return CoordinatorClient.BEFORE_START;
        }
        if (directory.isStopped()) {
            return NodeDirectory.STOPPED;
        }
        return directory.state() == NodeState.RESTING ? ONLY_DRAINED : null;
    }

    /** Null unless the list matches no node of the cluster. */
    @Nullable
    String problem() {
        if (entries.isEmpty() || includesThisNode() || !directory.nodes().isEmpty()) {
            return null;
        }
        SupervisorNode local = directory.localNode();
        return LogText.of("distributed-supervisor.nodes is " + new TreeSet<>(entries)
                + ", which matches no node of the cluster. This node has the name '"
                + local.name() + "' and the address " + local.address() + ". "
                + Objects.requireNonNullElse(
                        likelyMistake(entries, local),
                        "Correct the list or distributed-supervisor.node-name, or start one of the listed nodes"));
    }

    static @Nullable String likelyMistake(Set<String> entries, SupervisorNode local) {
        for (String entry : new TreeSet<>(entries)) {
            String bare = entry.replaceAll("[\\[\\]\"']", "");
            if (entry.contains("${")) {
                return "The placeholder in '" + entry + "' has no value";
            }
            if (WRONG_SEPARATOR.matcher(entry).find()) {
                return "'" + entry
                        + "' counts as one name; separate names with commas in the property, or give each as an entry of a list";
            }
            if (entry.contains("*")) {
                return "'" + entry + "' is not a pattern; list each node";
            }
            if (bare.equalsIgnoreCase(local.name())) {
                return "Write '" + local.name() + "' instead of '" + entry + "'";
            }
            if (local.address().startsWith(entry + ":") || entry.startsWith("localhost")) {
                return "Write the address with its numbers and its port, such as " + local.address();
            }
        }
        return null;
    }
}
