package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.Announcement;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node writes values in the newest format. It does once all members have said that they read it,
 * or another node writes it already. From then on its settings have one more line, so that a node of an earlier version
 * refuses to join, instead of failing on each state. Any thread.
 */
final class FormatAgreement {

    static final String SETTING = "format";

    private static final Logger LOG = LoggerFactory.getLogger(FormatAgreement.class);
    private static final String LINE =
            SETTING + "=" + Announcement.FORMAT + " (the cluster is upgraded, and earlier versions cannot join it)\n";

    private volatile boolean reached;

    boolean isReached() {
        return reached;
    }

    /** @param allAnswered whether each other member has announced itself or said that it does not take part */
    synchronized boolean reach(Collection<Announcement> others, boolean allAnswered) {
        boolean allRead = allAnswered && others.stream().allMatch(other -> other.format() >= Announcement.FORMAT);
        boolean switched = others.stream().anyMatch(other -> other.settings().contains(LINE))
                && others.stream().noneMatch(FormatAgreement::isEarlierAndTakesPart);
        reached |= allRead || switched;
        return reached;
    }

    /** A node of an earlier version can still arrive by the merge of a split cluster. */
    synchronized void heard(Announcement other) {
        if (reached && isEarlierAndTakesPart(other)) {
            reached = false;
            LOG.error(
                    "node '{}' has an earlier version, and cannot read what this cluster has written in format {}."
                            + " Children that are placed on it do not start; stop it or upgrade it",
                    LogText.of(other.name()),
                    Announcement.FORMAT);
        }
    }

    private static boolean isEarlierAndTakesPart(Announcement other) {
        return other.format() < Announcement.FORMAT && other.state() != NodeState.ABSENT;
    }

    String addTo(String settings) {
        return reached ? settings + LINE : settings;
    }
}
