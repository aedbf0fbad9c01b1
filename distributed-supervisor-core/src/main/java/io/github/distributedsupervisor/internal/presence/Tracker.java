package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.operations.PresenceCounts;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps the claims of this node and of all others, and decides when a registration of this node ends. Names are in
 * their stored form. Any thread may call it. Nothing waits, and all changes happen on one thread.
 */
public final class Tracker {

    private static final Logger LOG = LogText.logger(Tracker.class);
    private static final long TICK_MILLIS = 250;
    private static final int TICKS_BETWEEN_AUDITS = 20;
    private static final int MOST_KINDS = 1_000;

    final NameTable table;
    private final Parts parts;
    private final Claim.Source self;
    private final NavigableMap<String, Claim> own = new TreeMap<>();
    private final Watchers watchers = new Watchers();
    private final Exchange exchange;
    private final UncheckedNames unchecked;
    private final OldNodes oldNodes;

    /** What precedes the colon in the names that were registered lately. */
    private final Set<String> kinds = ConcurrentHashMap.newKeySet();

    private final AtomicLong lastStamp = new AtomicLong();
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicLong replaced = new AtomicLong();
    private boolean knowsWorkers;
    private boolean wasCutOff;
    private boolean ticking;
    private int ticks;
    private boolean closed;

    /** The other nodes. */
    public interface Cluster {

        /** The id of this member, which changes in a merge. */
        String self();

        /** The other members that are known to take updates. */
        Collection<String> others();

        boolean isMember(String member);

        /** Exactly one reply follows, on any thread. */
        void send(String member, Envelope envelope, Consumer<Reply> replyTo);

        int largestMessage();

        /** Why this node does not reach the nodes that are known to run; null if it does. */
        default @Nullable String whyCutOff() {
            return null;
        }

        /** Runs an action after this time, on any thread. */
        void later(long millis, Runnable action);
    }

    /** The children of the cluster. */
    public interface Children {

        /** Whether a child has this name, even if it does not run. Fails within a short time if the records cannot tell. */
        CompletableFuture<Boolean> exists(String name);

        /** Whether a child is on this node. */
        boolean isHere(String name);
    }

    /** A registration of this node. Its methods must not block. */
    public interface Holder {

        /** Takes a message, and replies once. Any thread. */
        void deliver(Envelope envelope, Consumer<Reply> replyTo);

        /** The tracker has ended the registration. */
        void ended(Reason reason);

        /** A node has left, and sends no more messages. */
        void forget(String sender);

        /** False for a linked child, which its parent needs until that has left the node. */
        default boolean endsWithApplication() {
            return true;
        }
    }

    /** The dependencies of a tracker. The thread runs one task at a time, in order. */
    public record Parts(
            Cluster cluster, OldNodes.Listings old, Children children, Executor thread, Time time, String nodeName) {}

    public Tracker(Parts given) {
        this.parts = new Parts(
                given.cluster(),
                given.old(),
                given.children(),
                task -> given.thread().execute(() -> step(task)),
                given.time(),
                given.nodeName());
        this.table = new NameTable(watchers::changed);
        this.self = new Claim.Source(Claim.Source.HERE, given.cluster().self(), given.nodeName());
        this.exchange = new Exchange(parts, self, own, table, new News());
        this.unchecked = new UncheckedNames(given.children(), parts.thread(), name -> replace(name, Long.MAX_VALUE));
        this.oldNodes = new OldNodes(given.old(), table, parts.thread(), given.time(), this::yieldToWorker);
    }

    private void step(Runnable task) {
        try {
            task.run();
            exchange.proceed();
            watchers.serve();
        } catch (Throwable e) {
            FatalError.survived(LOG, "following registrations and watches", e);
        }
        if (!ticking && (isInUse() || exchange.isBusy())) { // a node without them does not wake up for them
            ticking = true;
            parts.cluster().later(TICK_MILLIS, () -> execute(this::tick));
        }
    }

    private void execute(Runnable task) {
        parts.thread().execute(task);
    }

    private boolean isInUse() {
        return exchange.hasWorkers() || !kinds.isEmpty();
    }

    private void tick() {
        ticking = false;
        exchange.tick(isInUse());
        unchecked.check();
        oldNodes.tick(watchers.count() > 0);
        if (++ticks % TICKS_BETWEEN_AUDITS == 0) {
            auditWorkers();
            warnIfCutOff();
        }
    }

    /** A watch cannot fail, because a standby must start with its beans, and may reach the others later. */
    private void warnIfCutOff() {
        String why = watchers.count() > 0 ? parts.cluster().whyCutOff() : null;
        if (why != null && !wasCutOff) {
            LOG.warn(
                    "the watches of this node do not see the registrations and workers of the active nodes, because {}",
                    why);
        }
        wasCutOff = why != null;
    }

    /** Completes when this node and all others that answer have each other's claims, or after two seconds. */
    public CompletableFuture<@Nullable Void> catchUp() {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        execute(() -> exchange.afterRound(() -> done.complete(null)));
        return done;
    }

    /** Runs an action as soon as the table has the workers of the other nodes. */
    private void withWorkers(Runnable then) {
        if (knowsWorkers) {
            then.run();
        } else {
            afterRoundWithWorkers(then);
        }
    }

    private void afterRoundWithWorkers(Runnable then) {
        exchange.wantWorkers();
        exchange.afterRound(() -> {
            knowsWorkers = true;
            then.run();
        });
    }

    private long nextStamp() {
        long least = Math.max(1, parts.time().epochMillis()) * Claim.STAMPS_PER_MILLI;
        return lastStamp.updateAndGet(last -> Math.max(last + 1, least));
    }

    // ---- registrations

    /** Completes with false if a child has the name. Otherwise the other nodes know the registration, unless they are silent. */
    public CompletableFuture<Boolean> register(String name, Holder holder) {
        Claim claim =
                new Claim(nextStamp(), self, "", holder); // now, because the checks of an older one may take longer
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        var unused = parts.children()
                .exists(TenantNames.plainOf(name))
                .whenCompleteAsync(
                        (exists, unknown) -> {
                            if (unknown != null) {
                                withWorkers(() -> addUnlessWorkerRuns(name, claim, false, done));
                            } else if (exists) {
                                done.complete(false);
                            } else {
                                addUnlessWorkerRuns(name, claim, true, done);
                            }
                        },
                        parts.thread());
        return done;
    }

    private void addUnlessWorkerRuns(String name, Claim claim, boolean checked, CompletableFuture<Boolean> done) {
        ifWorkerRuns(TenantNames.plainOf(name), () -> done.complete(false), () -> {
            add(name, claim, checked);
            afterRoundWithWorkers(() -> done.complete(true));
        });
    }

    /** The news that a worker has ended may still be on its way, so only a claim that outlasts a round counts. */
    private void ifWorkerRuns(String plain, Runnable then, Runnable otherwise) {
        if (table.hasWorker(plain)) {
            exchange.afterRound(() -> oldNodes.afterAsking(() -> (table.hasWorker(plain) ? then : otherwise).run()));
        } else {
            otherwise.run();
        }
    }

    private void add(String name, Claim claim, boolean checked) {
        Holder holder = Objects.requireNonNull(claim.holder());
        if (closed && holder.endsWithApplication()) {
            holder.ended(Reason.NODE_STOPPED);
        } else if (table.claimsOf(name).stream().anyMatch(other -> other.isNewerThan(claim))) {
            replaced.incrementAndGet();
            holder.ended(Reason.REPLACED);
        } else {
            noteKind(name);
            set(name, claim, Reason.REPLACED);
            if (!checked) {
                unchecked.add(name);
            }
        }
    }

    /** Ends a registration, unless a newer one has its name. */
    public void unregister(String name, Holder holder) {
        unregister(name, holder, Reason.CLOSED);
    }

    /** The same, with another reason for the watchers. */
    public void unregister(String name, Holder holder, Reason reason) {
        execute(() -> {
            Claim claim = own.get(name);
            if (claim != null && holder.equals(claim.holder())) {
                set(name, null, reason);
            }
        });
    }

    /** Ends the registration of this node if it is older than a stamp. */
    private void replace(String name, long stamp) {
        Claim claim = own.get(name);
        if (claim != null && claim.isRegistration() && claim.stamp() < stamp) {
            set(name, null, Reason.REPLACED);
        }
    }

    /** Changes the claim of this node. The reason is for the one that it had. */
    private void set(String name, @Nullable Claim claim, Reason reason) {
        Claim old = claim == null ? own.remove(name) : own.put(name, claim);
        table.set(name, Claim.Source.HERE, claim, reason);
        if (old != null) {
            exchange.changed(name, old, new Notice.End(reason, old.isRegistration() ? old.stamp() : 0));
        }
        if (claim != null) {
            exchange.changed(name, claim, null);
            registrations.addAndGet(claim.isRegistration() ? 1 : 0);
        }
        Holder holder = old == null ? null : old.holder();
        if (holder != null) {
            registrations.decrementAndGet();
            replaced.addAndGet(reason == Reason.REPLACED ? 1 : 0);
            unchecked.remove(name);
            holder.ended(reason);
        }
    }

    private void noteKind(String name) {
        String kind = NameParts.kindOf(name);
        if (kinds.size() >= MOST_KINDS && !kinds.contains(kind)) {
            kinds.clear(); // each comes back with its next registration
        }
        kinds.add(kind);
    }

    /** Ends the registrations of this node. Completes when the others know, or after two seconds. */
    public CompletableFuture<@Nullable Void> close() {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        execute(() -> {
            closed = true;
            List<String> names = own.keySet().stream()
                    .filter(name -> {
                        Holder holder = Objects.requireNonNull(own.get(name)).holder();
                        return holder != null && holder.endsWithApplication();
                    })
                    .toList();
            names.forEach(name -> set(name, null, Reason.NODE_STOPPED));
            if (isInUse()) {
                exchange.afterRound(() -> done.complete(null));
            } else {
                done.complete(null);
            }
        });
        return done;
    }

    // ---- workers

    public void workerStarted(String name, String type) {
        execute(() -> {
            replace(name, Long.MAX_VALUE);
            set(name, new Claim(nextStamp(), self, type, null), Reason.UNKNOWN);
            yieldToWorker(name);
        });
    }

    public void workerStopped(String name, Reason reason) {
        execute(() -> {
            Claim claim = own.get(name);
            if (claim != null && !claim.isRegistration()) {
                set(name, null, reason);
            }
        });
    }

    /** Finds the workers that have left without an event. The event of another may wait behind this step, and has the reason. */
    private void auditWorkers() {
        own.forEach((name, claim) -> {
            if (!claim.isRegistration() && !parts.children().isHere(name)) {
                execute(() -> {
                    if (claim.equals(own.get(name))) {
                        set(name, null, Reason.UNKNOWN);
                    }
                });
            }
        });
    }

    /** Ends the registrations of all tenants with the name of a worker, as after a merge. */
    private void yieldToWorker(String plain) {
        if (registrations.get() > 0 && !registeredAs(plain).isEmpty()) {
            ifWorkerRuns(plain, () -> registeredAs(plain).forEach(name -> replace(name, Long.MAX_VALUE)), () -> {});
        }
    }

    // ---- other nodes

    /** Whether {@link #receive} takes a message. */
    public static boolean isUpdate(Envelope envelope) {
        return envelope.kind() == Envelope.Kind.STREAM_SIGNAL && envelope.name().equals(Update.RECEIVER);
    }

    public void receive(Envelope envelope, Consumer<Reply> replyTo) {
        execute(() -> {
            Update update = Update.of(envelope);
            replyTo.accept(
                    update == null
                            ? new Reply.Invalid("its node cannot read an update; run the same version on all nodes")
                            : exchange.receive(envelope.sender(), update));
        });
    }

    private final class News implements Exchange.Receiver {

        @Override
        public void noticed(Claim.Source source, Notice notice) {
            String name = notice.name();
            Notice.End end = notice.end();
            Claim claim = notice.stamp() == 0 ? null : new Claim(notice.stamp(), source, notice.type(), null);
            lastStamp.accumulateAndGet(Math.max(notice.stamp(), end == null ? 0 : end.registered()), Math::max);
            if (claim == null && end != null && end.reason() == Reason.REPLACED && isLast(name, source)) {
                awaitSuccessor(name, source);
                return;
            }
            table.set(name, source.member(), claim, end == null ? null : end.reason());
            if (end != null) {
                replace(name, end.registered());
            }
            if (claim != null && claim.isRegistration()) {
                noteKind(name);
                Claim mine = own.get(name);
                if (mine != null && claim.isNewerThan(mine)) {
                    replace(name, Long.MAX_VALUE);
                }
            } else if (claim != null) {
                yieldToWorker(name);
            }
        }

        private boolean isLast(String name, Claim.Source source) {
            List<Claim> claims = table.claimsOf(name);
            return claims.size() == 1 && claims.get(0).isOf(source.member());
        }

        /** Keeps a replaced claim for a round, so that no call finds the name absent before the news of its successor. */
        private void awaitSuccessor(String name, Claim.Source source) {
            Claim ended = Objects.requireNonNull(table.winnerOf(name));
            exchange.afterRound(() -> {
                if (ended.isSameAs(table.claimOf(name, source.member()))) {
                    table.set(name, source.member(), null, Reason.REPLACED);
                }
            });
        }

        @Override
        public void left(String member) {
            own.values().stream().map(Claim::holder).filter(Objects::nonNull).forEach(holder -> holder.forget(member));
        }
    }

    // ---- watches

    /** Begins after a round, so that what has started before is not reported as absent. */
    void watch(Watchers.Watcher watcher, Supplier<WatchQueue> queue) {
        execute(() -> afterRoundWithWorkers(() -> oldNodes.afterAsking(() -> watchers.add(watcher, queue))));
    }

    void request(Watchers.Watcher watcher, long elements) {
        execute(() -> watchers.request(watcher, elements));
    }

    void cancel(Watchers.Watcher watcher) {
        execute(() -> watchers.remove(watcher));
    }

    // ---- questions, which are answered on the thread of the caller

    /** The member that has registered a name; null for none. */
    public @Nullable String memberOf(String name) {
        Claim winner = table.winnerOf(name);
        if (winner == null || !winner.isRegistration()) {
            return null;
        }
        return winner.holder() != null
                ? parts.cluster().self()
                : winner.source().member();
    }

    /** The stamp of the registration that has a name; 0 for none. */
    public long stampOf(String name) {
        Claim winner = table.winnerOf(name);
        return winner == null || !winner.isRegistration() ? 0 : winner.stamp();
    }

    /** Null unless a registration of this node has the name. */
    public @Nullable Holder holderOf(String name) {
        Claim winner = table.winnerOf(name);
        return winner == null ? null : winner.holder();
    }

    public boolean hasRegistrations() {
        return table.registered() > 0;
    }

    /** Whether names that begin like this one, up to the colon, have been registered. */
    public boolean hasKindOf(String name) {
        return !kinds.isEmpty() && kinds.contains(NameParts.kindOf(name));
    }

    /** The stored names under which any tenant has registered a plain name. */
    public List<String> registeredAs(String plain) {
        return (hasKindOf(plain) ? table.scopes() : List.of(""))
                .stream()
                        .map(scope -> NameParts.inScope(scope, plain))
                        .filter(name -> table.claimsOf(name).stream().anyMatch(Claim::isRegistration))
                        .toList();
    }

    public PresenceCounts counts() {
        return new PresenceCounts(registrations.get(), table.registered(), watchers.count(), replaced.get());
    }
}
