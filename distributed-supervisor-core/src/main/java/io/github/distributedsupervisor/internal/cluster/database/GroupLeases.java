package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Renews the lease when all listed nodes agree, so that children outlast an outage of the database. The beats of {@link
 * GroupKeeper} renew it too, but only an agreement confirms a change: early in a split, both sides still beat.
 */
final class GroupLeases extends LeasePolicy {

    /** Enough to find a dead predecessor, to list this node and to compare the records. */
    private static final int LEASES_TO_JOIN = 5;

    private final GroupGuard guard;
    private final GroupKeeper group;
    private final ShortLeaseKeeper shortLease;
    private final LeaseKeeper.Children children;
    private long askedMillis = Long.MIN_VALUE / 2;
    private volatile long askedTerm = Group.NONE.term();

    GroupLeases(Parts parts, GroupGuard guard) {
        super(parts);
        this.guard = guard;
        this.children = parts.children();
        this.group = new GroupKeeper(parts, guard);
        this.shortLease = new ShortLeaseKeeper(context, guard, children, parts.thread());
        guard.leases.connect(parts, shortLease);
    }

    boolean childrenAreStopped() {
        return children.areStopped();
    }

    /** Called when the guard has learned something. Any thread. */
    void changed() {
        group.wake();
        if (askedTerm != guard.term()) {
            shortLease.hurry(); // the last renewal may not have counted under the old list
            keeper.turnNow(); // to stop the children, or because a round of the old term may have failed
        }
    }

    @Override
    protected void renew(Lease.Moment asked) {
        Standing self = guard.standing();
        askedTerm = self.row().term();
        if (!self.isListed()) {
            return;
        }
        askedMillis = lease.time().millis();
        List<Standing> answers = new ArrayList<>();
        Consumer<Standing> count = answer -> {
            guard.lastBeat.beaten(asked, guard.rules.silenceMillis(self, answer));
            boolean agreed;
            synchronized (answers) {
                answers.add(answer);
                agreed = guard.rules.agree(self, answers);
            }
            if (agreed) {
                keeper.confirmed(asked);
            }
        };
        count.accept(self);
        Announcement own = directory.own();
        for (String member : guard.nodes()) {
            askForLease(member, own, (reply, failure) -> {
                Announcement other = learn(reply);
                if (other != null && other.standing() != null) {
                    count.accept(other.standing());
                }
            });
        }
    }

    @Override
    protected @Nullable String recover(boolean outOfPatience) {
        if (!guard.standing().isListed()) {
            return "the database does not list it as active any more";
        }
        if (!outOfPatience || lease.time().millis() - askedMillis >= group.periodMillis) {
            renew(lease.now());
        }
        return outOfPatience ? "neither the database nor all active nodes confirm it" : null;
    }

    @Override
    protected void recovered() {
        group.wake();
    }

    @Override
    protected boolean hasResigned() {
        return group.hasResigned();
    }

    @Override
    protected void moved() {
        group.moved();
        shortLease.hurry();
        children.held().yieldAfterMerge();
    }

    @Override
    protected CompletableFuture<?> start(boolean takesChildren, CompletableFuture<?> firstLease) {
        group.start(takesChildren);
        shortLease.start();
        return whenSettled();
    }

    @Override
    public CompletableFuture<Boolean> comeBack() {
        return group.comeBack().thenComposeAsync(asks -> whenSettled(), Runnable::run);
    }

    private CompletableFuture<Boolean> whenSettled() {
        CompletableFuture<Boolean> settled = guard.roles.settled();
        return context.threads()
                .timer()
                .within(LEASES_TO_JOIN * lease.length().toMillis(), settled)
                .whenCompleteAsync((inTime, failure) -> settled.complete(true), Runnable::run);
    }

    @Override
    public CompletableFuture<?> retire(boolean closes) {
        CompletableFuture<Boolean> unlisted = group.retire(closes);
        return closes && children.areGone() ? CompletableFuture.allOf(unlisted, shortLease.withdraw()) : unlisted;
    }

    @Override
    protected void close() {
        group.close();
        var unused = shortLease.withdraw();
    }
}
