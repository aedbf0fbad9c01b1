package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Sends the claims of this node to all others, and receives theirs. On the thread of the {@link Tracker}. */
final class Exchange {

    /** For so long, a round waits for a node. */
    static final long PATIENCE_MILLIS = 2_000;

    private static final long HEARTBEAT_MILLIS = 1_000;

    /** Ticks come more often while anything waits, so more time between two steps is a pause of this process. */
    private static final long LONGEST_STEP_MILLIS = 500;

    private static final int MOST_BYTES = 64 * 1024;

    private final Tracker.Cluster cluster;
    private final Time time;
    private final Executor thread;
    private final Claim.Source self;
    private final NavigableMap<String, Claim> own;
    private final NameTable table;
    private final Receiver receiver;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Queue<Round> rounds = new ArrayDeque<>();
    private long round;
    private long sessions;
    private long lookedMillis;
    private long runningMillis;
    private boolean wantsWorkers;
    private boolean sendsWorkers;

    /** Gets the news of other nodes. */
    interface Receiver {

        void noticed(Claim.Source source, Notice notice);

        /** A node is no longer a member. */
        void left(String member);
    }

    private record Round(long number, long deadlineMillis, Runnable then) {}

    Exchange(
            Tracker.Parts parts,
            Claim.Source self,
            NavigableMap<String, Claim> own,
            NameTable table,
            Receiver receiver) {
        this.cluster = parts.cluster();
        this.time = parts.time();
        this.thread = parts.thread();
        this.self = self;
        this.own = own;
        this.table = table;
        this.receiver = receiver;
        this.round = leastNumber();
        this.lookedMillis = time.millis();
    }

    /** A clock that leaves out the pauses of this process, which must not look like the silence of another. */
    private long runningMillis() {
        long now = time.millis();
        runningMillis += Math.min(now - lookedMillis, LONGEST_STEP_MILLIS);
        lookedMillis = now;
        return runningMillis;
    }

    /** Greater than the rounds and sessions of an earlier supervisor on this member. */
    private long leastNumber() {
        return Math.max(1, time.epochMillis()) * Claim.STAMPS_PER_MILLI;
    }

    /** Drops the nodes that are no longer members, with their claims. */
    private void dropLost() {
        for (Peer peer : List.copyOf(peers.values())) {
            if (!cluster.isMember(peer.member)) {
                peers.remove(peer.member);
                dropClaims(peer);
                receiver.left(peer.member);
            }
        }
    }

    private void dropClaims(Peer peer) {
        if (peer.copy.session() != 0) {
            peer.copy = new Copy();
            table.namesOf(peer.member).forEach(name -> table.set(name, peer.member, null, Reason.NODE_LOST));
        }
    }

    private Peer peerOf(String member) {
        return peers.computeIfAbsent(member, same -> {
            sessions = Math.max(sessions + 1, leastNumber());
            // the last notice and the header exceed the room of an update
            int mostBytes = Math.max(1, Math.min(MOST_BYTES, cluster.largestMessage() - 1024));
            return new Peer(member, new Feed(own, sessions, mostBytes), runningMillis());
        });
    }

    /** From now on, the other nodes send their workers too. */
    void wantWorkers() {
        wantsWorkers = true;
    }

    /** Whether this node or another has ever wanted them. */
    boolean hasWorkers() {
        return wantsWorkers || sendsWorkers;
    }

    void changed(String name, Claim claim, Notice.@Nullable End end) {
        peers.values().forEach(peer -> peer.feed.changed(name, claim, end));
    }

    /** Runs an action when this node and all others that answer have each other's present claims. Never in this call. */
    void afterRound(Runnable then) {
        cluster.others().forEach(this::peerOf); // and drops none, because one of them may be amid an update
        long now = runningMillis();
        for (Peer peer : peers.values()) {
            if (peer.echoed >= round) {
                peer.owingSinceMillis = now;
            }
            peer.feed.ask();
        }
        rounds.add(new Round(++round, now + PATIENCE_MILLIS, then));
    }

    /** Ends the rounds that are over, and sends what is due. Called after each step of the tracker. */
    void proceed() {
        if (!rounds.isEmpty()) {
            dropLost();
        }
        for (Round first = rounds.peek(); first != null && isOver(first); first = rounds.peek()) {
            rounds.remove().then().run();
        }
        for (Peer peer : peers.values()) {
            Update next = peer.pauses
                    ? null
                    : peer.feed.next(new Update.Header(self.author(), self.nodeName(), wantsWorkers, round, peer.seen));
            if (next != null) {
                send(peer, next);
            }
        }
    }

    private boolean isOver(Round open) {
        long now = runningMillis();
        return now >= open.deadlineMillis()
                || peers.values().stream()
                        .allMatch(peer -> peer.echoed >= open.number()
                                || !peer.listens
                                || now - peer.owingSinceMillis >= PATIENCE_MILLIS);
    }

    private void send(Peer peer, Update update) {
        peer.sentMillis = runningMillis();
        cluster.send(
                peer.member,
                update.toEnvelope(cluster.self()),
                reply -> thread.execute(() -> replied(peer, update, reply)));
    }

    @SuppressWarnings("ReferenceEquality") // a copy of an earlier update may be answered late
    private void replied(Peer peer, Update update, Reply reply) {
        dropLost();
        if (peers.get(peer.member) != peer || peer.feed.open() != update || reply instanceof Reply.Lost) {
            return; // a tick repeats a lost one
        }
        if (reply instanceof Reply.Accepted) {
            peer.feed.taken();
            heardFrom(peer);
        } else if (reply instanceof Reply.Answer outOfStep) {
            peer.feed.restart(Update.knownSessionIn(outOfStep));
            peer.pauses = update.sequence() == 0;
        } else { // it has no supervisor, or does not count this node as a member
            peer.feed.restart(0);
            peer.pauses = true;
            peer.listens = false;
            dropClaims(peer);
        }
    }

    private void heardFrom(Peer peer) {
        if (!peer.listens) {
            peer.listens = true;
            peer.owingSinceMillis = runningMillis();
        }
    }

    /** Takes an update of another node, and returns the reply. */
    Reply receive(String member, Update update) {
        dropLost(); // first, so that a worker which fails over has gone with its node
        if (!cluster.isMember(member)) {
            return Update.outOfStep(0);
        }
        Peer peer = peerOf(member);
        Copy.Verdict verdict = peer.copy.admit(update, () -> table.namesOf(member));
        if (verdict == Copy.Verdict.OUT_OF_STEP) {
            return Update.outOfStep(peer.copy.session());
        }
        if (verdict != Copy.Verdict.REPEATED) {
            heardFrom(peer);
            apply(peer, update, verdict == Copy.Verdict.FIRST);
        }
        return Reply.Accepted.INSTANCE;
    }

    private void apply(Peer peer, Update update, boolean isFirst) {
        Update.Header header = update.header();
        if (isFirst) {
            peer.source = new Claim.Source(peer.member, header.author(), header.nodeName());
            peer.seen = 0;
            peer.pauses = false;
        }
        Claim.Source source = Objects.requireNonNull(peer.source);
        if (header.wantsWorkers()) {
            sendsWorkers = true;
            peer.feed.includeWorkers();
        }
        update.notices().forEach(notice -> receiver.noticed(source, notice));
        if (!update.complete()) {
            return;
        }
        peer.copy.takeUnconfirmed().forEach(name -> table.set(name, peer.member, null, null));
        if (header.round() != peer.seen) {
            peer.seen = header.round();
            peer.feed.ask();
        }
        if (header.echo() > peer.echoed) {
            peer.echoed = header.echo();
            peer.owingSinceMillis = runningMillis();
        }
    }

    /**
     * Follows the members, and repeats what has no answer.
     *
     * @param beats whether claims may exist, so that a node which has dropped them must be found
     */
    void tick(boolean beats) {
        dropLost();
        cluster.others().forEach(this::peerOf);
        long now = runningMillis();
        for (Peer peer : peers.values()) {
            if (now - peer.sentMillis >= HEARTBEAT_MILLIS) {
                Update open = peer.feed.open();
                peer.pauses = peer.pauses && !beats && !peer.listens; // it greets this node when it begins
                if (open != null) {
                    send(peer, open);
                } else if (beats) {
                    peer.feed.ask();
                }
            }
        }
    }

    /** Whether something waits that only a tick may end. */
    boolean isBusy() {
        return !rounds.isEmpty() || peers.values().stream().anyMatch(peer -> peer.listens && !peer.feed.isIdle());
    }
}
