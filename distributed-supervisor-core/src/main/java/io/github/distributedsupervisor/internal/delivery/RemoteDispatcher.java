package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.delivery.ListenerCall.Result;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.LoanRequest;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node chooses the events of a listener, but alone it would work off a backlog slowly. This class lends attempts to
 * other nodes, and tracks them so that the order and the limits still hold. An attempt counts until its node has said
 * that it is over, or until that node is known to run nothing. So do those of earlier instances, for which
 * a new one asks all nodes before it reads. Its {@link ParallelReader} guards it. Times are in nanoseconds.
 */
final class RemoteDispatcher {

    private static final long LOOK_MILLIS = 100;
    private static final long LOOK = LOOK_MILLIS * 1_000_000;

    /** A loan costs a round trip, so quicker methods stay on this node. */
    private static final long SLOW = 5_000_000;

    private static final int MOST_DOUBLINGS = 5;

    /** With a rate, a loan must begin so soon. Otherwise a node that was paused would begin all its loans together. */
    private static final long VALID_MILLIS = 100;

    /** Any thread; no method blocks. */
    interface Nodes {

        Nodes NONE = new Nodes() {
            @Override
            public View view(String type) {
                return new View(Set.of(), Set.of(), true);
            }

            @Override
            public CompletableFuture<NodeReply> send(String node, LoanRequest request) {
                throw new IllegalArgumentException("there is no node " + node);
            }
        };

        View view(String type);

        CompletableFuture<NodeReply> send(String node, LoanRequest request);

        /** Whether each node that is known leaves the notes of {@link KeyWatch}. */
        default boolean allLeaveNotes() {
            return false;
        }

        /** See {@link Borrower#answerFor}. */
        default Runnable answerFor(String listener, Collection<List<Event>> attempts) {
            return () -> {};
        }

        /** See {@link Borrower#nanosSinceQuestion}. */
        default long nanosSinceQuestion(String listener) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * The nodes at one moment.
     *
     * @param witnesses those that may run attempts
     * @param takers the other nodes that are ready and have the listener
     * @param isClear whether no node but the witnesses can still run any
     */
    record View(Set<String> witnesses, Set<String> takers, boolean isClear) {}

    interface Reader {

        /** Makes a change under the lock, and begins what can begin then. Any thread. */
        void change(Runnable change);

        /** An earlier instance has lent this event, and it still runs. Returns what follows its end. */
        Runnable inherit(long id, long key);

        /** These events may have been running on a node that is lost. */
        void suspect(Set<Long> ids);
    }

    /** One attempt on another node. */
    static final class Loan {
        final String node;
        final long number;
        final long beganNanos;
        private final Set<Long> ids;
        private final Consumer<@Nullable Result> end;

        /** Whether no result will come, so that only a question can tell of its end. */
        private boolean isInDoubt;

        private Loan(String node, long number, long beganNanos, Set<Long> ids, Consumer<@Nullable Result> end) {
            this.node = node;
            this.number = number;
            this.beganNanos = beganNanos;
            this.ids = ids;
            this.end = end;
        }
    }

    private static final class Peer {
        final Set<Loan> loans = new HashSet<>();
        boolean isAsked;
        boolean hasAnswered;
        boolean hasListener;
        boolean takes;

        /** Whether it has refused a loan since the last question. It may have another short lease, which needs a new one. */
        boolean hasRefused;

        /** How many rests it has had since it last ran an attempt. */
        int rests;

        long restsUntil;

        /** No loan follows an open question. Both could reach a paused node after the loan was given up, and it would then begin. */
        boolean takesNow() {
            return takes && !isAsked;
        }
    }

    private final String name;
    private final long incarnation;
    private final int placesOfNode;
    private final boolean hasRate;
    private final long firstRest;
    private final Nodes nodes;
    private final Reader reader;
    private final Timer timer;
    private final Time time;
    private final Map<String, Peer> peers = new HashMap<>();
    private long lastNumber;
    private long lookedAt;
    private long usualNanos = SLOW;
    private int count;
    private int takers;
    private boolean isSlow = true;
    private boolean knowsAll;
    private boolean alarmIsSet;

    /**
     * @param placesOfNode how many attempts one node may get
     * @param interval the least time between the beginnings of two attempts
     */
    RemoteDispatcher(
            String name,
            long incarnation,
            int placesOfNode,
            long interval,
            Nodes nodes,
            Reader reader,
            Timer timer,
            Time time) {
        this.name = name;
        this.incarnation = incarnation;
        this.placesOfNode = placesOfNode;
        this.hasRate = interval > 0;
        this.firstRest = Math.max(LOOK, Math.min(interval, Long.MAX_VALUE >> (MOST_DOUBLINGS + 1)));
        this.nodes = nodes;
        this.reader = reader;
        this.timer = timer;
        this.time = time;
        this.lookedAt = time.nanos() - LOOK;
    }

    /** Whether the attempts of earlier instances are known. Until then, nothing may begin. */
    boolean knowsAll() {
        return knowsAll;
    }

    int count() {
        return count;
    }

    /** How many other nodes share the work. */
    int takers() {
        return takers;
    }

    /** How many more attempts they would get now. */
    int room() {
        int room = 0;
        for (Peer peer : peers.values()) {
            room += isSlow && peer.takesNow() ? Math.max(0, placesOfNode - peer.loans.size()) : 0;
        }
        return room;
    }

    /** The node with the fewest attempts, if it has room and fewer than some; otherwise null. */
    @Nullable
    String idlest(int fewerThan) {
        String found = null;
        int least = isSlow ? Math.min(fewerThan, placesOfNode) : 0;
        for (Map.Entry<String, Peer> each : peers.entrySet()) {
            if (each.getValue().takesNow() && each.getValue().loans.size() < least) {
                found = each.getKey();
                least = each.getValue().loans.size();
            }
        }
        return found;
    }

    /** An attempt on this node has taken so long. */
    void measured(long nanos) {
        usualNanos += (Math.min(nanos, 4 * SLOW) - usualNanos) / 8;
        isSlow = usualNanos >= SLOW;
    }

    /**
     * Follows the nodes. Called after each change.
     *
     * @param methods those that run on this node
     * @param isBusy whether an attempt runs here or waits for a place
     */
    void look(RunningMethods methods, boolean isBusy) {
        long now = time.nanos();
        if (now - lookedAt >= LOOK) {
            lookedAt = now;
            isSlow |= methods.oldest()
                    .filter(call -> now - call.beganNanos > 4 * SLOW)
                    .isPresent();
            follow(nodes.view(MessageTable.typeOf(name)));
        }
        if (!alarmIsSet && (!knowsAll || count > 0 || (isBusy && peers.size() > 1))) {
            alarmIsSet = true;
            timer.after(LOOK_MILLIS, () -> reader.change(() -> alarmIsSet = false));
        }
    }

    private void follow(View view) {
        view.witnesses().forEach(node -> peers.computeIfAbsent(node, any -> new Peer()));
        takers = 0;
        Map.copyOf(peers).forEach((node, peer) -> {
            boolean isWitness = view.witnesses().contains(node);
            boolean isResting = peer.rests > 0 && peer.restsUntil - time.nanos() > 0;
            peer.takes =
                    isWitness && peer.hasListener && !isResting && view.takers().contains(node);
            takers += peer.takes ? 1 : 0;
            if (!isWitness && view.isClear()) {
                for (Loan loan : List.copyOf(peer.loans)) {
                    reader.suspect(loan.ids);
                    end(peer, loan, null);
                }
                peers.remove(node);
            } else if (isWitness
                    && !peer.isAsked
                    && (!peer.hasAnswered
                            || (peer.hasRefused && peer.takes)
                            || peer.loans.stream().anyMatch(loan -> loan.isInDoubt))) {
                ask(node, peer);
            }
        });
        knowsAll |= view.isClear() && peers.values().stream().allMatch(peer -> peer.hasAnswered);
    }

    private void ask(String node, Peer peer) {
        List<Loan> inDoubt = peer.loans.stream().filter(loan -> loan.isInDoubt).toList();
        peer.isAsked = true;
        peer.hasRefused = false;
        send(node, new LoanRequest.AskLoans(name, incarnation, ++lastNumber, 0), reply -> {
            peer.isAsked = false;
            if (reply == null || reply.status() == NodeReply.Status.RETRY) {
                return;
            }
            Collection<Map<Long, Long>> running = NamedAttempts.in(reply);
            inDoubt.stream()
                    .filter(loan -> running.stream().allMatch(keys -> Collections.disjoint(loan.ids, keys.keySet())))
                    .forEach(loan -> end(peer, loan, null));
            if (!peer.hasAnswered) {
                if (!knowsAll && peer.equals(peers.get(node))) {
                    running.forEach(keys -> inherit(node, peer, keys));
                }
                lookedAt = time.nanos() - LOOK;
            }
            peer.hasAnswered = true;
            peer.hasListener = reply.isOk();
        });
    }

    private void inherit(String node, Peer peer, Map<Long, Long> keys) {
        List<Runnable> ends = keys.entrySet().stream()
                .map(event -> reader.inherit(event.getKey(), event.getValue()))
                .toList();
        Loan loan = new Loan(node, ++lastNumber, time.nanos(), keys.keySet(), result -> ends.forEach(Runnable::run));
        add(peer, loan).isInDoubt = true;
    }

    /**
     * Lets a node make an attempt.
     *
     * @param end gets the result under the lock; null if the attempt has not begun or its result is lost
     */
    void lend(String node, List<Event> events, boolean suspected, Consumer<@Nullable Result> end) {
        Peer peer = Objects.requireNonNull(peers.get(node));
        Set<Long> ids = events.stream().map(Event::id).collect(Collectors.toSet());
        Loan loan = add(peer, new Loan(node, ++lastNumber, time.nanos(), ids, end));
        List<byte[]> bytes = events.stream().map(LentEvents::toBytes).toList();
        long expiresAt = hasRate ? time.epochMillis() + VALID_MILLIS : 0;
        send(node, new LoanRequest.Lend(name, incarnation, loan.number, suspected, expiresAt, bytes), reply -> {
            Result result = reply != null && reply.isOk() ? Result.valueOf(Objects.requireNonNull(reply.text())) : null;
            if (result == null || result == Result.UNFIT) {
                rest(peer);
            } else {
                peer.rests = 0;
            }
            if (result != null) {
                end(peer, loan, result);
            } else if (reply == null) {
                loan.isInDoubt = true;
            } else {
                peer.hasRefused = true;
                if (suspected) {
                    reader.suspect(ids);
                }
                end(peer, loan, null);
            }
        });
    }

    /** A node that refuses has the fewest attempts, so it would get each next one, and use up the whole rate. */
    private void rest(Peer peer) {
        if (peer.takes) {
            peer.takes = false;
            peer.restsUntil = time.nanos() + (firstRest << Math.min(peer.rests++, MOST_DOUBLINGS));
        }
    }

    private Loan add(Peer peer, Loan loan) {
        peer.loans.add(loan);
        count++;
        return loan;
    }

    private void end(Peer peer, Loan loan, @Nullable Result result) {
        if (peer.loans.remove(loan)) {
            count--;
            loan.end.accept(result);
        }
    }

    /** @param then gets null if the request may have arrived without an answer */
    private void send(String node, LoanRequest request, Consumer<@Nullable NodeReply> then) {
        var unused = nodes.send(node, request)
                .whenCompleteAsync((reply, failure) -> reader.change(() -> then.accept(reply)), timer);
    }

    /** Tells all nodes by a question that an attempt may just have begun, so the next instance waits wherever it starts. */
    void announceEnd() {
        LoanRequest question = new LoanRequest.AskLoans(name, incarnation, ++lastNumber, 0);
        nodes.view(MessageTable.typeOf(name)).witnesses().forEach(node -> send(node, question, any -> {}));
    }

    /** Whether a result is still to come. */
    boolean awaitsResults() {
        return loans().anyMatch(loan -> !loan.isInDoubt);
    }

    Optional<Loan> oldest() {
        return loans().min(Comparator.comparingLong(loan -> loan.number));
    }

    private Stream<Loan> loans() {
        return peers.values().stream().flatMap(peer -> peer.loans.stream());
    }

    /** Returns what interrupts the attempts that run now, and no later one. It needs no lock. */
    Runnable interruptionOfCurrent() {
        long next = ++lastNumber;
        Set<String> busy = loans().map(loan -> loan.node).collect(Collectors.toSet());
        return () ->
                busy.forEach(node -> send(node, new LoanRequest.AskLoans(name, incarnation, next, next), any -> {}));
    }
}
