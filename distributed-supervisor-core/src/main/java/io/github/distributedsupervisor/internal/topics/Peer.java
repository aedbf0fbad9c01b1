package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Exchanges frames with one other node, and tells the subscribers of this node when that fails. Any thread; nothing waits. */
final class Peer {

    /** Time is counted in ticks, so that a pause of this process does not look like the silence of another. */
    static final int SILENT_TICKS = 10;

    private enum Line {
        /** The next frame opens a session, unless the one under way does. */
        OPENING,
        OPEN,
        /** Nothing is sent until the next tick, or until the node is heard. */
        PAUSED,
        /** The node is no member any more, or knows no topics. */
        ENDED
    }

    /** Whether the node has a supervisor that can publish. */
    private enum Presence {
        UNKNOWN,
        PRESENT,
        ABSENT
    }

    /** A frame under way, and the backlogs that its reply confirms. */
    private static final class Flight {
        final Frame frame;
        final List<Backlog> confirms;
        int ticks;

        Flight(Frame frame, List<Backlog> confirms) {
            this.frame = frame;
            this.confirms = confirms;
        }

        void end() {
            frame.messages().forEach(each -> each.message().endedForNode());
        }
    }

    final String id;

    private final Topics topics;
    private final Subscriptions subscriptions;
    private final Outgoing outgoing = new Outgoing();

    /** Kept, because a lost node has no name any more. */
    private volatile String name;

    private Line line = Line.OPENING;
    private Presence presence = Presence.UNKNOWN;

    /** The supervisor that was heard last, in a frame or a reply. */
    private long heardInstance;

    /** The supervisor that has said its farewell last. */
    private long leftInstance;

    private long session;
    private @Nullable Flight flight;
    private Map<String, Long> changes = new HashMap<>();
    private List<Backlog> unconfirmed = new ArrayList<>();
    private boolean leaves;
    private boolean saidFarewell;

    /** Whether the line has failed since it was last open, so that the node may have had an outdated list. */
    private boolean interrupted;

    /** Why the node does not answer; null while it does. */
    private volatile @Nullable Gap silence;

    /** A later backlog was not in the first list that the node has got, so what it has sent before is not for that one. */
    private volatile long lastInList = Long.MAX_VALUE;

    /** Guards the session of the other node, and lets one of its frames in at a time. Taken before the lock of this object. */
    private final Object receiving = new Object();

    private long otherInstance;
    private long otherSession;

    Peer(String id, Topics topics) {
        this.id = id;
        this.name = id;
        this.topics = topics;
        this.subscriptions = topics.subscriptions;
    }

    // ---- sending

    synchronized void hasMissedMessages() {
        outgoing.leftOut = true;
    }

    void offer(TopicMessage message, long limit) {
        boolean sends;
        boolean retries;
        synchronized (this) {
            sends = outgoing.offer(message, isUp(), limit) && flight == null;
            retries = line == Line.PAUSED && outgoing.lost;
        }
        if (sends) {
            send(false);
        } else if (retries) {
            topics.tickSoon();
        }
    }

    /** The marks leave when the frame under way has arrived. */
    synchronized void markLate(PublishingInstance publisher) {
        outgoing.markLate(publisher, flight == null ? List.of() : flight.frame.messages());
    }

    private boolean isUp() {
        return line == Line.OPENING || line == Line.OPEN;
    }

    /** Leaves with the next {@link #send}. */
    synchronized void subscribe(Backlog backlog) {
        if (isUp()) {
            changes.put(backlog.key, backlog.number);
            unconfirmed.add(backlog);
            backlog.awaitsConfirmation();
        }
    }

    /** Leaves with the next {@link #send}. */
    synchronized void unsubscribe(Backlog backlog) {
        if (isUp()) {
            changes.put(backlog.key, Frame.NONE);
        }
    }

    /** Has the farewell follow the last message. Returns whether a subscriber may still need one of them. */
    boolean leave() {
        synchronized (this) {
            leaves = true;
        }
        send(false);
        synchronized (this) {
            return flight != null && outgoing.mayHaveSubscribers();
        }
    }

    /** Sends the next frame, unless one is under way. */
    void send(boolean evenIfEmpty) {
        Flight next = depart(evenIfEmpty);
        if (next == null) {
            return;
        }
        topics.tickSoon();
        Topics.Nodes nodes = topics.parts.nodes();
        try {
            nodes.deliver(id, next.frame.toEnvelope(nodes.self()), reply -> replied(next, reply));
        } catch (RuntimeException | OutOfMemoryError e) { // otherwise the line would wait for its time limit
            replied(next, new Reply.Lost(FailureText.summaryOf(e)));
        }
    }

    private synchronized @Nullable Flight depart(boolean evenIfEmpty) {
        boolean opens = line == Line.OPENING;
        boolean owesFarewell = leaves && !saidFarewell;
        if (flight != null
                || !isUp()
                || !(opens || evenIfEmpty || owesFarewell || !changes.isEmpty() || !outgoing.isEmpty())) {
            return null;
        }
        Map<String, Long> listed = changes;
        if (opens) {
            session = topics.nextSession();
            lastInList = subscriptions.lastNumber();
            listed.clear();
            subscriptions.all().forEach(backlog -> listed.put(backlog.key, backlog.number));
        }
        List<Frame.Addressed> messages = outgoing.takeFrame();
        boolean farewell = leaves && outgoing.isEmpty();
        flight = new Flight(
                new Frame(topics.instance, session, opens, outgoing.lost, outgoing.leftOut, farewell, listed, messages),
                unconfirmed);
        saidFarewell |= farewell;
        outgoing.lost = false;
        changes = new HashMap<>();
        unconfirmed = new ArrayList<>();
        return flight;
    }

    private void replied(Flight ended, Reply reply) {
        if (reply instanceof Reply.Answer answer) {
            arrived(ended, Frame.Receipt.of(answer));
        } else {
            failed(ended, reply);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same frame is meant
    private void arrived(Flight ended, Frame.Receipt receipt) {
        boolean afterGap = false;
        synchronized (this) {
            if (flight != ended) {
                return;
            }
            flight = null;
            ended.end();
            if (ended.frame.opens()) {
                boolean hasLeft = receipt.instance() == leftInstance;
                afterGap =
                        replacesLostSupervisor(receipt.instance()) || (!hasLeft && (interrupted || receipt.leftOut()));
                line = Line.OPEN;
                presence = hasLeft ? presence : Presence.PRESENT;
                outgoing.met = true;
                interrupted = false;
                silence = null;
            }
        }
        if (afterGap) {
            subscriptions.tellBegun(gap("has been out of reach"));
        }
        confirm(ended.confirms, afterGap);
        send(false);
    }

    /** Ends the wait of backlogs for this node. One that has begun without it may have missed its messages. */
    private void confirm(List<Backlog> backlogs, boolean told) {
        for (Backlog backlog : backlogs) {
            if (!told && backlog.begun.isDone()) {
                subscriptions.tell(backlog, gap("has not confirmed the subscription in time"));
            }
            backlog.confirmed();
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same frame is meant
    private void failed(Flight ended, Reply reply) {
        Gap gap = gap(
                reply instanceof Reply.Lost lost ? "cannot be reached: " + lost.cause() : "has refused the contact");
        boolean tells;
        List<Backlog> released;
        synchronized (this) {
            if (flight != ended) {
                return;
            }
            if (reply instanceof Reply.Lost) {
                tells = presence != Presence.ABSENT && silence == null;
                silence = presence == Presence.ABSENT ? null : gap;
            } else {
                tells = presence == Presence.PRESENT;
                silence = null;
            }
            interrupted |= tells;
            boolean knowsNoTopics = reply instanceof Reply.Invalid && presence != Presence.PRESENT;
            if (knowsNoTopics || reply.equals(Reply.Refused.NOT_HERE)) {
                presence = Presence.ABSENT;
            }
            released = stop(knowsNoTopics ? Line.ENDED : Line.PAUSED);
        }
        if (tells) {
            subscriptions.tellAll(gap);
        }
        confirm(released, tells);
        topics.tickSoon();
    }

    /** Drops all that waits or is under way. Returns the backlogs that need not wait for this node any more. */
    private List<Backlog> stop(Line next) {
        List<Backlog> released = unconfirmed;
        if (flight != null) {
            released.addAll(flight.confirms);
            flight.end();
        }
        outgoing.clear(flight != null
                && (flight.frame.afterLoss() || !flight.frame.messages().isEmpty()));
        line = line == Line.ENDED ? line : next;
        flight = null;
        saidFarewell = false;
        lastInList = Long.MAX_VALUE;
        changes = new HashMap<>();
        unconfirmed = new ArrayList<>();
        return released;
    }

    /** Notes the supervisor that is heard. Returns whether another one has ended on that member without a farewell. */
    private boolean replacesLostSupervisor(long instance) {
        boolean replaces = presence == Presence.PRESENT && instance != heardInstance;
        heardInstance = instance;
        return replaces;
    }

    private Gap gap(String what) {
        return Gap.unreachable("node '" + name + "' " + what);
    }

    /** Null unless the node has stopped answering. */
    @Nullable
    Gap silence() {
        return silence;
    }

    /** Returns whether it needs further ticks. */
    boolean tick(boolean hasSubscribers) {
        Topics.Nodes nodes = topics.parts.nodes();
        if (name.equals(id)) {
            name = nodes.nameOf(id);
        }
        boolean mayAnswer = nodes.mayHaveSupervisor(id);
        Flight silent;
        boolean busy;
        synchronized (this) {
            silent = flight != null && ++flight.ticks > SILENT_TICKS ? flight : null;
            if (line == Line.PAUSED && mayAnswer && (hasSubscribers || outgoing.lost || silence != null)) {
                line = Line.OPENING;
            }
            busy = flight != null;
        }
        if (silent != null) {
            failed(silent, new Reply.Lost("it has been silent for " + SILENT_TICKS + " s"));
        } else {
            send(hasSubscribers);
        }
        return busy;
    }

    synchronized long bytes() {
        return outgoing.bytes();
    }

    // ---- receiving

    Reply receive(Frame frame) {
        Reply reply;
        synchronized (receiving) {
            boolean sameInstance = frame.instance() == otherInstance;
            if (frame.opens()
                    ? sameInstance && frame.session() <= otherSession
                    : !sameInstance || frame.session() != otherSession) {
                return Reply.Refused.OUT_OF_ORDER;
            }
            boolean afterLoss;
            boolean leavesUnasked;
            List<Backlog> released;
            synchronized (this) {
                if (line == Line.ENDED) {
                    return Reply.Refused.NOT_HERE;
                }
                boolean withoutFarewell = replacesLostSupervisor(frame.instance());
                afterLoss = frame.afterLoss() || withoutFarewell;
                leavesUnasked = frame.farewell()
                        && frame.instance() != leftInstance
                        && line != Line.OPEN
                        && (interrupted || frame.leftOut());
                leftInstance = frame.farewell() ? frame.instance() : leftInstance;
                released = withoutFarewell ? stop(Line.PAUSED) : List.of(); // its new supervisor lacks the list
                outgoing.learn(frame);
                presence = Presence.PRESENT;
                line = line == Line.PAUSED ? Line.OPENING : line;
                reply = new Frame.Receipt(topics.instance, outgoing.leftOut).toReply();
            }
            otherInstance = frame.instance();
            otherSession = frame.session();
            if (afterLoss) {
                subscriptions.tellAll(gap("could not send all its messages"));
            }
            confirm(released, afterLoss);
            frame.messages().forEach(this::deliver);
            if (leavesUnasked) { // the reply to the list would have said so
                subscriptions.tellBegun(gap("has been out of reach"));
            }
            if (frame.farewell()) {
                gone(Line.PAUSED, leavesUnasked);
            }
        }
        send(false);
        return reply;
    }

    private void deliver(Frame.Addressed addressed) {
        Backlog backlog = subscriptions.of(addressed.message().key);
        if (backlog != null
                && (addressed.backlog() == Frame.NONE
                        ? backlog.number <= lastInList
                        : backlog.number == addressed.backlog())) {
            subscriptions.append(backlog, addressed.message());
        }
    }

    /** The node has left the cluster, or this one has a new id after a merge. */
    void removed() {
        synchronized (receiving) {
            boolean tells;
            synchronized (this) {
                tells = presence != Presence.ABSENT;
            }
            if (tells) {
                subscriptions.tellAll(gap("was lost"));
            }
            gone(Line.ENDED, tells);
        }
    }

    private void gone(Line next, boolean told) {
        List<Backlog> released;
        synchronized (this) {
            released = stop(next);
            outgoing.forget();
            presence = Presence.ABSENT;
            interrupted = false;
            silence = null;
        }
        confirm(released, told);
    }
}
