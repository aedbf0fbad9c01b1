package io.github.distributedsupervisor.internal.host;

import static io.github.distributedsupervisor.internal.host.ChildLife.NO_REPLY;

import io.github.distributedsupervisor.internal.host.HostedChild.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets the children that a short lease holds wait, stop or leave, as the keeper of that lease asks. Control thread only. */
public final class LeaseStops {

    static final long LOOK_MILLIS = 20;

    /** A busy entity stays this long before it leaves for a wish, so that two processes do not only pass it back and forth. */
    private static final long LEAST_MILLIS = 100;

    /** After this time, the call that an entity was taken for is not coming. */
    private static final long UNUSED_MILLIS = 1_000;

    /** Each sleep is a write, and calls must not wait behind thousands of them. */
    private static final int MOST_AT_ONCE = 100;

    private final HostParts parts;
    private final HostedChildren children;
    private final ChildLife life;
    private final DueRuns dueRuns;

    LeaseStops(HostParts parts, HostedChildren children, ChildLife life, DueRuns dueRuns) {
        this.parts = parts;
        this.children = children;
        this.life = life;
        this.dueRuns = dueRuns;
    }

    public void returnCalls() {
        leased().stream().filter(HostedChild::lacksLease).forEach(child -> child.mailbox.returnWaiting());
    }

    private List<HostedChild> leased() {
        return children.view().stream().filter(child -> child.lease != null).toList();
    }

    public void goOn() {
        life.fencing.setForListeners(false);
        leased().forEach(child -> child.process().wake());
    }

    public void stopListeners(Fencing.Keeper keeper) {
        life.fencing.keepIn(keeper);
        life.fencing.setForListeners(true);
        leased().stream().filter(child -> child.process().isListener()).forEach(this::fence);
    }

    /** Whether that has happened since the last {@link #goOn}. Any thread. */
    public boolean stopsListeners() {
        return life.fencing.isOnForListeners();
    }

    /** A stop gives up the answers that wait for a commit. So a turn that is running first gets as long as its caller waits. */
    public void stopWithoutLease(Fencing.Keeper keeper) {
        life.fencing.keepIn(keeper);
        returnCalls();
        stopWhenIdle(
                leased().stream()
                        .filter(child -> child.lacksLease() && life.fencing.leaseOf(child.record()) == null)
                        .toList(),
                parts.time().millis() + parts.settings().callTimeout().toMillis());
    }

    private void stopWhenIdle(List<HostedChild> lost, long latestMillis) {
        boolean waits = parts.time().millis() < latestMillis;
        List<HostedChild> busy = new ArrayList<>();
        for (HostedChild child : lost) {
            if (waits && child.awaitsOutcome() && !child.gone()) {
                busy.add(child);
            } else {
                fence(child);
            }
        }
        if (!busy.isEmpty()) {
            parts.threads().control().after(LOOK_MILLIS, () -> stopWhenIdle(busy, latestMillis));
        }
    }

    private void fence(HostedChild child) {
        if (!child.gone()) {
            var unused = life.fence(child).thenRunAsync(() -> parts.node().replacedHasLeft(child.name), Runnable::run);
        }
    }

    /** See {@link io.github.distributedsupervisor.internal.cluster.ShortLeases.Held#yieldTo}. */
    public void yieldTo(Map<String, String> askers, boolean alsoIdle) {
        long now = parts.time().millis();
        askers.forEach((name, asker) -> {
            HostedChild child = children.find(name);
            if (child != null && mayYield(child) && hasHadItsTurn(child, now)) {
                sleep(child, asker);
            }
        });
        if (alsoIdle) {
            children.maySleep.values().stream()
                    .filter(child -> mayYield(child) && IdleChildren.isIdle(child) && hasHadItsTurn(child, now))
                    .filter(child -> now - child.touchedMillis >= LOOK_MILLIS && !dueRuns.keepsAwake(child))
                    .limit(MOST_AT_ONCE)
                    .toList()
                    .forEach(child -> sleep(child, askers.get(child.name)));
        }
    }

    private static boolean mayYield(HostedChild child) {
        return child.is(Stage.RUNNING) && !child.needsLeaseOfNode() && !child.lacksLease();
    }

    private static boolean hasHadItsTurn(HostedChild child, long now) {
        long open = child.openMillis(now);
        return child.mailbox.wasUsed() ? open >= LEAST_MILLIS || IdleChildren.isIdle(child) : open >= UNUSED_MILLIS;
    }

    private void sleep(HostedChild child, @Nullable String asker) {
        life.leave(child, life.departures.yielding(child, asker), NO_REPLY);
    }

    /** Goes on until each of them has left, because other nodes look for them at a member that does not exist any more. */
    public void yieldAfterMerge(Supplier<String> self) {
        String member = self.get();
        List<HostedChild> misnamed = leased().stream()
                .filter(child -> !child.needsLeaseOfNode() && !child.record().hostedBy(member))
                .toList();
        misnamed.stream().filter(LeaseStops::mayYield).limit(MOST_AT_ONCE).forEach(child -> sleep(child, null));
        if (!misnamed.isEmpty()) {
            parts.threads().control().after(LEAST_MILLIS, () -> yieldAfterMerge(self));
        }
    }
}
