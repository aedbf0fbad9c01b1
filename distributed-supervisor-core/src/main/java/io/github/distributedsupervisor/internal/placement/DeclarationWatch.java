package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.decisions.DeclarationRules;
import io.github.distributedsupervisor.internal.placement.decisions.DeclarationRules.Verdict;
import io.github.distributedsupervisor.internal.placement.decisions.Declarations;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.SpecNotes;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import io.github.distributedsupervisor.operations.SpecDifference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Lets children follow the declarations and templates, or reports that they differ. A node watches the children that
 * it declares, hosts or coordinates, as long as they do not match its own declarations. Comparing arguments runs code
 * of the application, so this has a thread of its own.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each chain handles its failure at its end
public final class DeclarationWatch {

    /** How many differences an operator gets. */
    public static final int MOST_LISTED = 200;

    private static final Logger LOG = LogText.logger(DeclarationWatch.class);
    private static final int AT_ONCE = 32;
    private static final int MOST_WATCHED = 5_000;
    private static final long READ_MILLIS = 5_000;
    private static final long BEFORE_START_MILLIS = 2_500;

    public final DeclarationPolls polls;

    private final NodeContext context;
    private final ChildTypes types;
    private final Executor thread;
    private final BiPredicate<byte[], byte[]> sameArguments;
    private final LimitedWarnings warnings;

    /** By name, the revision at which a child was last examined. */
    private final Map<String, Long> watched = new ConcurrentHashMap<>();

    private final NavigableMap<String, SpecDifference> findings = new ConcurrentSkipListMap<>();
    private final AtomicBoolean updated = new AtomicBoolean();
    private final AtomicLong unfinished = new AtomicLong();
    private final Set<String> due = new LinkedHashSet<>();
    private final Set<String> dueAtSweep = new HashSet<>();
    private final Set<String> underWay = new HashSet<>();
    private DeclarationPolls.Result lastPoll = DeclarationPolls.Result.NONE;
    private String cursor = "";

    /** Null before this node has joined and after it has left. */
    private volatile @Nullable Own own;

    private final Function<ChildRequest.Update, CompletableFuture<NodeReply>> coordinators;

    private record Own(Declarations declarations, NodeReply reply) {}

    public DeclarationWatch(
            NodeContext context,
            ChildTypes types,
            BiPredicate<byte[], byte[]> sameArguments,
            Function<ChildRequest.Update, CompletableFuture<NodeReply>> coordinators) {
        this.coordinators = coordinators;
        this.context = context;
        this.types = types;
        this.sameArguments = sameArguments;
        this.thread = context.threads().ownThread("declarations");
        this.polls = new DeclarationPolls(context, thread);
        this.warnings = new LimitedWarnings(LOG, context.time(), MOST_LISTED, Duration.ofMinutes(1));
    }

    // ---- any thread

    /** Takes part with the current declarations of this node. */
    public synchronized void begin() {
        Declarations declarations = types.declarations();
        own = new Own(declarations, DeclarationReplies.of(declarations));
        if (!declarations.children().isEmpty()) {
            thread.execute(() -> dueAtSweep.addAll(declarations.children().keySet()));
        }
    }

    /** Goes on with changed declarations, if this node takes part. */
    public synchronized void renew() {
        Own before = own;
        if (before != null) {
            Set<String> names = new HashSet<>(before.declarations().children().keySet());
            names.addAll(types.declaredChildren().keySet());
            begin();
            thread.execute(() -> examine(names));
        }
    }

    /** From now on, the declarations of this node do not count. */
    public synchronized void end() {
        own = null;
    }

    /** Answers the question of another node about declarations or differences. */
    public NodeReply answer(Query query) {
        Own mine = own;
        if (mine == null) {
            return NodeReply.NONE;
        }
        if (query instanceof Query.Declared declared) {
            return declared.known() == mine.reply().number() ? NodeReply.ok(declared.known()) : mine.reply();
        }
        return DeclarationReplies.ofDifferences(
                findings.values().stream().limit(MOST_LISTED).toList());
    }

    /** Gets the records that a pass has read. */
    public void see(List<ChildRecord> records) {
        List<String> names =
                records.stream().filter(this::hasNews).map(ChildRecord::name).toList();
        if (!names.isEmpty()) {
            thread.execute(() -> examine(names));
        }
    }

    /** Gets records of the table. Returns whether updates get on, so that more can follow at once. */
    public boolean seeSleeping(List<ChildRecord> records) {
        if (watched.size() < MOST_WATCHED) {
            see(records);
        } else if (records.stream().anyMatch(this::hasNews)) {
            unfinished.incrementAndGet();
        }
        return updated.getAndSet(false) && watched.size() < MOST_WATCHED / 2;
    }

    /** Grows whenever this node has dropped a sleeping child that it must be shown again. */
    public long unfinished() {
        return unfinished.get();
    }

    private boolean hasNews(ChildRecord record) {
        Long examined = watched.get(record.name());
        return examined == null ? !matches(record) : examined != record.revision();
    }

    private boolean matches(ChildRecord record) {
        Own mine = own;
        return mine == null
                || !record.live()
                || record.unreadable()
                || DeclarationRules.matches(record.spec(), mine.declarations());
    }

    /**
     * Finds the spec with which an existing child has to start, so that it does not run with an outdated one after a
     * stop of all nodes. Returns null when the child can start at once.
     */
    public @Nullable CompletableFuture<Optional<StoredSpec>> beforeStart(ChildRecord record) {
        if (!record.established() || matches(record)) {
            return null;
        }
        var change = polls.poll().thenApplyAsync(poll -> changeOf(record.spec(), poll), thread);
        return context.threads().timer().limit(change, BEFORE_START_MILLIS);
    }

    private Optional<StoredSpec> changeOf(StoredSpec spec, DeclarationPolls.Result poll) {
        Optional<StoredSpec> change =
                Optional.ofNullable(rules(poll).about(spec).change());
        change.ifPresent(wanted -> logChange(spec, wanted));
        return change;
    }

    /** The rules for the answers of the other nodes and the declarations of this one. */
    public DeclarationRules rules(DeclarationPolls.Result poll) {
        Own mine = own;
        List<Declarations> all = new ArrayList<>(poll.declarations().values());
        if (mine != null) {
            all.add(0, mine.declarations());
        }
        // without a lease, this node may not see all others
        return new DeclarationRules(all, poll.complete() && context.leases().holds(), sameArguments);
    }

    public void sweep() {
        Own mine = own;
        if (mine != null
                && context.leases().holds()
                && !(watched.isEmpty() && mine.declarations().children().isEmpty())) {
            thread.execute(this::lookAgain);
        }
    }

    // ---- own thread

    private void lookAgain() {
        warnings.summarize();
        // this node is not told when another one updates or terminates a child
        List<String> reported = findings.tailMap(cursor, false).keySet().stream()
                .limit(MOST_LISTED)
                .toList();
        cursor = reported.size() < MOST_LISTED ? "" : reported.get(MOST_LISTED - 1);
        due.addAll(dueAtSweep);
        dueAtSweep.clear();
        examine(reported);
        if (!watched.isEmpty()) {
            polls.poll().thenAcceptAsync(this::notice, thread);
        }
    }

    private void notice(DeclarationPolls.Result poll) {
        if (!poll.saysTheSameAs(lastPoll)) {
            lastPoll = poll;
            dueAtSweep.addAll(underWay);
            examine(watched.keySet());
        }
    }

    private void examine(Collection<String> names) {
        due.addAll(names);
        for (Iterator<String> each = due.iterator(); each.hasNext() && underWay.size() < AT_ONCE; ) {
            String name = each.next();
            each.remove();
            watched.putIfAbsent(name, -1L);
            if (underWay.add(name)) {
                CompletableFuture.completedFuture(name)
                        .thenComposeAsync(this::read, thread)
                        .thenComposeAsync(record -> judge(name, record), thread)
                        .whenCompleteAsync(
                                (settled, failure) -> examined(name, failure == null && settled, failure), thread);
            } else {
                dueAtSweep.add(name);
            }
        }
    }

    private CompletableFuture<@Nullable ChildRecord> read(String name) {
        return context.threads().timer().limit(context.lookup().read(name), READ_MILLIS);
    }

    private void examined(String name, boolean settled, @Nullable Throwable failure) {
        underWay.remove(name);
        if (!settled) {
            LOG.debug("child '{}' is compared with its declaration again later", name, failure);
            dueAtSweep.add(name);
        }
        examine(List.of());
    }

    /** Completes with true when there is nothing to do until the child or the nodes change. */
    private CompletableFuture<Boolean> judge(String name, @Nullable ChildRecord record) {
        if (record == null || matches(record)) {
            watched.remove(name);
            findings.remove(name);
            return CompletableFuture.completedFuture(true);
        }
        watched.put(name, record.revision());
        return polls.poll().thenComposeAsync(poll -> judge(record, poll), thread);
    }

    private CompletableFuture<Boolean> judge(ChildRecord record, DeclarationPolls.Result poll) {
        String name = record.name();
        notice(poll);
        DeclarationRules rules = rules(poll);
        Verdict verdict = rules.about(record.spec());
        StoredSpec change = verdict.change();
        if (change != null) {
            return apply(record, change);
        }
        report(name, verdict.finding());
        if (context.lookup().sleeping().includes(record) && watched.size() > MOST_LISTED) {
            watched.remove(name); // there can be millions of them
            findings.remove(name);
            unfinished.addAndGet(rules.complete() ? 0 : 1);
        }
        return CompletableFuture.completedFuture(rules.complete() == poll.complete());
    }

    private CompletableFuture<Boolean> apply(ChildRecord record, StoredSpec change) {
        String name = record.name();
        BiFunction<NodeReply, @Nullable Throwable, Boolean> answered = (reply, failure) -> {
            if (failure == null && reply.isOk()) {
                findings.remove(name);
                updated.set(true);
                logChange(record.spec(), change);
            } else if (failure != null || reply.status() == NodeReply.Status.DECLINED) {
                String why = failure == null ? reply.text() : "it is busy, or its node does not answer";
                String advice = "The supervisor keeps trying. Restart the child if it hangs";
                report(name, new SpecDifference(name, "does not follow the declarations yet: " + why, advice));
            }
            return false;
        };
        return coordinators.apply(ChildRequest.Update.of(record, change)).handleAsync(answered, thread);
    }

    private static void logChange(StoredSpec before, StoredSpec change) {
        List<String> differences = SpecChanges.differences(before, change);
        if (change.notes().origin() == SpecNotes.Origin.DECLARATION
                && !change.notes().suspended()
                && !differences.isEmpty()) {
            LOG.info(
                    "child '{}' is updated to its declaration, because {}",
                    before.name(),
                    String.join("; ", differences));
        }
    }

    private void report(String name, @Nullable SpecDifference finding) {
        if (finding == null) {
            findings.remove(name);
        } else if (own != null && !finding.equals(findings.get(name))) {
            // all children of a template have the same texts
            String difference = finding.difference().intern();
            String advice = finding.advice().intern();
            findings.put(name, new SpecDifference(name, difference, advice));
            warnings.warn("child '" + name + "' " + difference + ". " + advice);
        }
    }
}
