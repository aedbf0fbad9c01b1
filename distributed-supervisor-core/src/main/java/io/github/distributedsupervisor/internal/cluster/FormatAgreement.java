package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.protocol.Announcement;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Decides whether this node writes values in the newest format. It does once all members have said that they read it,
 * or another node writes it already. From then on its settings have one more line, so that a node of an earlier version
 * refuses to join, instead of failing on each state. Any thread.
 */
final class FormatAgreement {

    static final String SETTING = "format";

    /** Keeps version 0.2 out, which ignores {@link #SETTING}. */
    static final String ENTITIES = "entities";

    /** The same for a cluster whose rows own the children. */
    static final String RECORDS = "cluster.records";

    /** Keeps version 0.3 out, once a transactional child has started. */
    static final String TRANSACTIONS = "transactions";

    /** Has receipts and escaped ids, and the values of format 7. */
    private static final int WITH_RECEIPTS = 8;

    private static final int WITH_TRANSACTIONS = 9;

    /** What this node announces. Format 11 has messages that do not create their receiver. */
    static final int NEWEST = 11;

    private static final String TRANSACTIONS_LINE =
            TRANSACTIONS + "=in use (versions before 0.4 cannot join this cluster)\n";

    private static final String ENTITIES_LINE = ENTITIES + "=in use (versions before 0.3 cannot join this cluster)\n";

    private static final Logger LOG = LogText.logger(FormatAgreement.class);
    private static final String LINE =
            SETTING + "=" + Announcement.FORMAT + " (the cluster is upgraded, and earlier versions cannot join it)\n";

    private volatile boolean reached;
    private volatile boolean usesEntities;
    private volatile boolean usesTransactions;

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
        if (other.settings().contains(ENTITIES_LINE)) {
            usesEntities = true;
        }
        if (other.settings().contains(TRANSACTIONS_LINE)) {
            usesTransactions = true;
        }
        if (reached && isEarlierAndTakesPart(other)) {
            reached = false;
            LOG.error(
                    "node '{}' has an earlier version, and cannot read what this cluster has written in format {}."
                            + " Children that are placed on it do not start; stop it or upgrade it",
                    other.name(),
                    Announcement.FORMAT);
        }
    }

    private static boolean isEarlierAndTakesPart(Announcement other) {
        return other.format() < Announcement.FORMAT && other.state() != NodeState.ABSENT;
    }

    /** @param rowsOwn whether the list of nodes has its mark */
    String addTo(String settings, boolean rowsOwn) {
        return settings
                + (reached ? LINE : "")
                + (usesEntities ? ENTITIES_LINE : "")
                + (usesTransactions ? TRANSACTIONS_LINE : "")
                + (rowsOwn ? RECORDS + "=database (versions before 0.3 cannot join this cluster)\n" : "");
    }

    /** Names a node that does not read format 8. If there is none, returns null, and keeps such nodes out from now on. */
    @Nullable
    String useFormat8(Collection<Announcement> others) {
        String why = whoLacks(WITH_RECEIPTS, usesEntities, others);
        if (why == null) {
            usesEntities = true;
        }
        return why;
    }

    /** The same for format 9. */
    @Nullable
    String useFormat9(Collection<Announcement> others) {
        String why = whoLacks(WITH_TRANSACTIONS, usesTransactions, others);
        if (why == null) {
            usesTransactions = true;
        }
        return why;
    }

    /** Keeps no node out, because an earlier one lists such a message as unreadable, and does not run it. */
    static @Nullable String whoLacksFormat11(Collection<Announcement> others) {
        return whoLacks(NEWEST, true, others);
    }

    private static @Nullable String whoLacks(int format, boolean inUse, Collection<Announcement> others) {
        for (Announcement other : others) {
            boolean keptOut = inUse && other.state() == NodeState.ABSENT;
            if (other.format() < format && !keptOut) {
                return "node '" + LogText.of(other.name())
                        + "' has an earlier version of this library. Upgrade all nodes first";
            }
        }
        return null;
    }
}
