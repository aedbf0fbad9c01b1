package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.support.BackOff;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The node to which a {@link Channel} sends, and the search for it. Guarded by the channel's lock, except where noted. */
final class ChannelRoute {

    private static final BackOff PAUSES = BackOff.doubling(2, 100);

    /** Whether the child may be held by a short lease, and so be had elsewhere while its node is a member. */
    final boolean mayBeLeased;

    private final String name;
    private final Channels channels;
    private final BiConsumer<Whereabouts.@Nullable Found, @Nullable Throwable> onFound;
    private final Consumer<ShortLeases.Line> onPingEnded;
    private volatile @Nullable String node;
    private @Nullable String hint;
    private Whereabouts.Found delay = Whereabouts.Found.ON_ITS_WAY;
    private long pauseMillis;
    private boolean searching;

    /** Whether the search may start a child. The oldest message decides. */
    private boolean creating;

    /** The tenant of that message. */
    private @Nullable OwnerNote creator;

    /** Whether the search is for more than notifications. */
    private boolean called;

    /** How many of the waiting messages have arrived since the search began. It may not have seen their child. */
    private int arrived;

    /** The name that the child has on its node. During an upgrade, it may lack the tenant. */
    private String storedName;

    /** Null until a message goes to another node with a short lease. */
    private @Nullable RouteProbe probe;

    /**
     * Creates a route without a node.
     *
     * @param onFound takes the lock of the channel, and calls {@link #found}
     * @param onPingEnded takes the lock of the channel, and calls {@link RouteProbe#pingEnded}
     */
    ChannelRoute(
            String name,
            Channels channels,
            BiConsumer<Whereabouts.@Nullable Found, @Nullable Throwable> onFound,
            Consumer<ShortLeases.Line> onPingEnded) {
        this.name = name;
        this.storedName = name;
        this.channels = channels;
        this.mayBeLeased = channels.whereabouts.mayBeLeased(name);
        this.onFound = onFound;
        this.onPingEnded = onPingEnded;
    }

    /** Null while it is not known. Any thread. */
    @Nullable
    String node() {
        return node;
    }

    String storedName() {
        return storedName;
    }

    boolean isSearching() {
        return searching;
    }

    void messageArrived() {
        arrived++;
    }

    void forget() {
        node = null;
    }

    /** The next search begins with the node that a refusal has named. */
    void referTo(String better) {
        hint = better;
    }

    /** The node has accepted a message, so the next search needs no pause. */
    void accepted() {
        pauseMillis = 0;
    }

    void pauseLonger() {
        pauseMillis = PAUSES.after(pauseMillis);
    }

    /** Returns whether the node is known. Otherwise a search for the waiting messages has begun. */
    boolean find(Queue<Pending> waiting) {
        if (node == null) {
            // not directly after a refusal, because the mailbox on this node may be sealed
            if (pauseMillis == 0 && hint == null && channels.whereabouts.isHere(name)) {
                node = channels.self.get();
                storedName = name;
            } else {
                search(waiting);
            }
        }
        return node != null;
    }

    private void search(Queue<Pending> waiting) {
        searching = true;
        creating = waiting.element().creates;
        creator = waiting.element().owner;
        called = waiting.stream().anyMatch(pending -> !pending.isNotification());
        arrived = 0;
        String hinted = hint;
        hint = null;
        if (hinted != null && pauseMillis <= PAUSES.firstMillis()) {
            pauseLonger(); // until a message is accepted, because two nodes may refer to each other
            channels.later(PAUSES.firstMillis(), () -> onFound.accept(Whereabouts.Found.at(hinted), null));
            return;
        }
        channels.later(pauseMillis, () -> {
            var unused = ask().whenCompleteAsync(onFound, Runnable::run);
        });
    }

    private CompletableFuture<Whereabouts.Found> ask() {
        try {
            return channels.whereabouts.find(name, creator, creating, called);
        } catch (RuntimeException e) {
            // too much load, or the node is shutting down: treat this like any failed search
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Ends the search, and moves the messages that have no child from the waiting to the unreachable ones.
     *
     * @param found null if the search has failed
     */
    void found(Whereabouts.@Nullable Found found, Queue<Pending> waiting, List<Pending> unreachable) {
        searching = false;
        if (found != null && (!found.exists() || found.refusal() != null)) {
            int newer = found.exists() ? 0 : arrived;
            if (!found.exists() && found.remains() == null && found.answer() == null) {
                waiting.stream().limit(Math.max(0, waiting.size() - newer)).forEach(Pending::foundNoReceipts);
            }
            for (int i = waiting.size() - newer; i > 0 && wasSearchedFor(waiting.element()); i--) {
                unreachable.add(waiting.remove());
            }
        } else if (found == null || found.node() == null) {
            Whereabouts.Found delayed = found == null ? Whereabouts.Found.ON_ITS_WAY : found;
            // an attempt that is still under way must not hide why the store has refused the last one
            delay = delay.isDelayedByStore() && delayed.equals(Whereabouts.Found.ON_ITS_WAY) ? delay : delayed;
            pauseLonger();
            pauseMillis = Math.max(pauseMillis, delayed.pauseMillis());
        } else {
            node = found.node();
            storedName = Objects.requireNonNullElse(found.storedName(), storedName);
            delay = delay.isDelayedByStore() ? Whereabouts.Found.ON_ITS_WAY : delay;
        }
    }

    /** The search for a hint cannot start an entity that needs its caller's tenant. */
    private boolean wasSearchedFor(Pending pending) {
        return !pending.creates || (creating && (creator != null || pending.owner == null));
    }

    /** Why the last search has found no node. Any thread. */
    String delay() {
        return delay.delay();
    }

    /** Whether the last search has named no obstacle. */
    boolean isOnItsWay() {
        return delay.equals(Whereabouts.Found.ON_ITS_WAY);
    }

    /** Like {@link #delay}. Without the database, the host of an entity returns its calls and cannot tell why. */
    String causeOfTimeout() {
        return mayBeLeased && isOnItsWay() && channels.whereabouts.databaseFails()
                ? "this node does not reach the database"
                : delay();
    }

    // ---- a node that may have lost the child

    /** Null unless the node is another one, and holds the child by a short lease. */
    ShortLeases.@Nullable Line line() {
        String known = node;
        return mayBeLeased && known != null ? channels.whereabouts.lineTo(known) : null;
    }

    RouteProbe probe() {
        probe = probe == null ? new RouteProbe(channels, onPingEnded) : probe;
        return probe;
    }

    /** See {@link RouteProbe#holdsBack}. */
    boolean awaitsPing(Pending next) {
        ShortLeases.Line line = line();
        return line != null && probe().holdsBack(next, line);
    }

    /** See {@link RouteProbe#findsGone}. */
    boolean findsGone(boolean slow) {
        ShortLeases.Line line = line();
        return line != null && probe().findsGone(line, slow);
    }
}
