package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.majority.ProcessLocks.Sight;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.Announcement;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps the lock of this node, and tells the guard which other nodes have died. The package's description has the
 * reasons for each rule. Runs on a thread of its own, so that a slow disk does not delay the lease.
 */
final class DeathWatch {

    static final long PERIOD_MILLIS = 100;

    private static final Logger LOG = LogText.logger(DeathWatch.class);

    private final NodeContext context;
    private final NodeDirectory directory;
    private final QuorumGuard guard;
    private final LeaseKeeper keeper;
    private final ProcessLocks locks;
    /** The nodes whose locks this node has seen held. Only for these does it know that a free lock means anything. */
    private final Set<String> watched = new HashSet<>();
    /** The nodes that this one has counted. */
    private final Set<String> counted = new HashSet<>();
    /** The members that may take part, at the last time when they included a quorum. */
    private Set<String> note = Set.of();

    private volatile @Nullable Timer thread;
    private boolean ended;

    DeathWatch(LeasePolicy.Parts parts, QuorumGuard guard, ProcessLocks locks) {
        this.context = parts.context();
        this.directory = context.directory();
        this.guard = guard;
        this.keeper = parts.keeper();
        this.locks = locks;
    }

    void start() {
        if (locks != ProcessLocks.NONE) {
            Timer own = context.threads().ownThread("locks");
            own.repeat(0, PERIOD_MILLIS, this::turn);
            thread = own;
            guard.onNewcomer(keeper::turnNow); // a lease round counts it, and only then the note can name it
        }
    }

    /** Called when other nodes are present than before, so that a death just after a join is proven too. */
    void lookSoon() {
        Timer own = thread;
        if (own != null) {
            own.after(0, this::turn);
        }
    }

    private synchronized void turn() {
        try {
            if (!ended) {
                look();
            }
        } catch (Throwable e) {
            FatalError.survived(LOG, "looking at the lock files", e);
        }
    }

    private void look() {
        if (!guard.memberRuns()) {
            ended = true;
            keeper.turnNow(); // the children must have stopped when the lock is freed
            locks.memberEnded();
            return;
        }
        String self = directory.self();
        Set<String> members = directory.members();
        counted.addAll(guard.present());
        if (guard.hasQuorumAmong(members)) {
            note = mayTakePart(members);
        }
        if (directory.state() == NodeState.ABSENT) {
            locks.remove();
        } else {
            locks.hold(self, note);
        }
        Set<String> others = new HashSet<>(members);
        others.addAll(watched);
        others.remove(self);
        others.forEach(node -> lookAt(node, self));
        if (guard.missesNobodyAmong(members)) {
            watched.retainAll(members); // the others were replaced, so their deaths must not reduce the number
            counted.retainAll(members);
        }
        if (guard.watches(Set.copyOf(watched))) {
            keeper.turnNow();
        }
    }

    private Set<String> mayTakePart(Set<String> members) {
        Set<String> bystanders = new HashSet<>(guard.bystanders());
        for (Announcement other : directory.others()) {
            if (other.state() != NodeState.ABSENT) {
                bystanders.remove(other.node()); // it has joined since the last lease round
            }
        }
        Set<String> nodes = new TreeSet<>(members);
        nodes.removeAll(bystanders);
        return nodes;
    }

    private boolean hasCounted(Set<String> nodes) {
        Set<String> departed = guard.electorate().departed().keySet();
        return nodes.stream().allMatch(node -> counted.contains(node) || departed.contains(node));
    }

    private void lookAt(String node, String self) {
        Sight sight = locks.lookAt(node);
        if (sight instanceof Sight.Held) {
            watched.add(node);
        } else if (watched.remove(node) && sight instanceof Sight.Free free) {
            LOG.info("the lock file of node {} proves that it has died", node);
            guard.died(node, free.note().contains(self) && hasCounted(free.note()));
        }
    }

    /** A node that has not left properly keeps its lock, so that the end of its process proves its death. */
    synchronized void close() {
        ended = true;
        if (guard.memberRuns() && directory.state() == NodeState.ABSENT) {
            locks.remove();
        }
    }
}
