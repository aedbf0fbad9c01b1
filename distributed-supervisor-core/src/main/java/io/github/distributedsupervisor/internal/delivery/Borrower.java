package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.delivery.ListenerCall.Result;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.LoanRequest;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the attempts that the listeners of other nodes lend to this one. An attempt begins at once or is refused, so
 * nothing waits here. It is interrupted like a listener of this node would be. Any thread; no method blocks.
 */
public final class Borrower {

    private static final Logger LOG = LogText.logger(Borrower.class);

    private static final long LOOK_MILLIS = 100;
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final NodeContext context;
    private final ChildTypes types;
    private final ChildHost host;
    private final ProcessServices services;
    private final Timer threads;
    private final LimitedWarnings warnings;

    // guarded by this object
    private final Set<Loan> loans = new HashSet<>();

    /** By listener, the last question. Its answer must stay true, so no earlier loan may begin. */
    private final Map<String, LoanRequest> questions = new HashMap<>();

    /**
     * By listener, the short lease of this node at that question. Its loans begin only under that one, because the lender gives
     * them up some time after the end of a lease, and they may still be on their way.
     */
    private final Map<String, Optional<ShortLeases.Own>> askedUnder = new HashMap<>();

    /** By listener, when its last question came. */
    private final Map<String, Long> askedAtNanos = new HashMap<>();

    /** The names of the listeners that are stopping here, by their attempts. See {@link #answerFor}. */
    private final IdentityHashMap<Collection<List<Event>>, String> stopping = new IdentityHashMap<>();

    private boolean isWatching;
    private boolean closed;
    private long readyAtMillis;

    private static final class Loan {
        final LoanRequest.Lend request;
        final List<Event> events;
        final ListenerParts parts;
        final RunningMethods methods;
        final Optional<ShortLeases.Own> lease;

        /** Whether an answer has named it, so that perhaps nobody waits for its result. */
        boolean wasNamed;

        boolean wasReported;

        Loan(LoanRequest.Lend request, ListenerParts parts, Optional<ShortLeases.Own> lease) {
            this.lease = lease;
            this.request = request;
            this.events = request.events().stream()
                    .map(bytes -> LentEvents.of(request.listener(), bytes))
                    .toList();
            this.parts = parts;
            this.methods = new RunningMethods(parts);
        }

        List<StoredMessage> rows() {
            return events.stream().map(Event::row).toList();
        }
    }

    /** @param threads those of listeners */
    public Borrower(NodeContext context, ChildTypes types, ChildHost host, ProcessServices services, Executor threads) {
        this.context = context;
        this.types = types;
        this.host = host;
        this.services = services;
        this.threads = services.timer().on(threads);
        this.warnings = new LimitedWarnings(LOG, context.time(), 1, Duration.ofMinutes(1));
    }

    public void handle(LoanRequest request, Consumer<NodeReply> replyTo) {
        if (!(types.factoryOf(MessageTable.typeOf(request.listener())) instanceof ListenerType type)) {
            replyTo.accept(NodeReply.NONE);
        } else if (request instanceof LoanRequest.AskLoans question) {
            replyTo.accept(answer(question, type));
        } else if (!begin((LoanRequest.Lend) request, type, replyTo)) {
            replyTo.accept(NodeReply.RETRY);
        }
    }

    private synchronized NodeReply answer(LoanRequest.AskLoans question, ListenerType type) {
        LoanRequest latest =
                questions.merge(question.listener(), question, (last, next) -> isBefore(last, next) ? next : last);
        if (latest.equals(question)
                && question.interruptsBelow() == 0) { // nobody waits for the answer to an interruption
            askedUnder.put(question.listener(), shortLease());
        }
        askedAtNanos.put(question.listener(), context.time().nanos());
        List<List<Event>> attempts = new ArrayList<>();
        stopping.forEach((running, listener) -> {
            if (listener.equals(question.listener())) {
                running.stream() // the others hold no key, and count for no limit of the cluster
                        .filter(events -> events.get(0).key() != KeyRows.NONE || !type.followsPool())
                        .forEach(attempts::add);
            }
        });
        for (Loan loan : loans) {
            if (loan.request.listener().equals(question.listener())) {
                loan.wasNamed = true;
                attempts.add(loan.events);
                if (question.interruptsBelow() > 0
                        && isBefore(loan.request, question.incarnation(), question.interruptsBelow())) {
                    services.timer().after(0, loan.methods::interruptAll); // that may close a channel, which blocks
                }
            }
        }
        return NamedAttempts.toReply(attempts);
    }

    /**
     * Names the attempts of a listener that stops here like loans, until the result is run. Its child is abandoned if a method
     * ignores its interruption, and the next instance must then leave that key alone.
     *
     * @param attempts the events of each one that runs. Any thread may change it
     */
    synchronized Runnable answerFor(String listener, Collection<List<Event>> attempts) {
        stopping.put(attempts, listener);
        return () -> {
            synchronized (this) {
                stopping.remove(attempts);
            }
        };
    }

    /** The time since an instance of a listener has last asked this node; {@link Long#MAX_VALUE} if none has. */
    synchronized long nanosSinceQuestion(String listener) {
        Long askedAt = askedAtNanos.get(listener);
        return askedAt == null ? Long.MAX_VALUE : context.time().nanos() - askedAt;
    }

    /**
     * Returns the ids of a publisher's events that run here for a type, by their {@linkplain MessageContent#keyOf keys}. The
     * instance that has begun them may be gone, and the next one does not know their publishers.
     */
    public synchronized Map<String, Long> running(String type, String publisher) {
        return Stream.concat(
                        loans.stream().map(loan -> loan.events),
                        stopping.keySet().stream().flatMap(Collection::stream))
                .flatMap(List::stream)
                .map(Event::row)
                .filter(row -> MessageTable.typeOf(row.receiver()).equals(type) && EventSupply.isOf(publisher, row))
                .collect(Collectors.toMap(MessageContent::keyOf, StoredMessage::id, (one, copy) -> one));
    }

    private static boolean isBefore(LoanRequest one, LoanRequest other) {
        return isBefore(one, other.incarnation(), other.number());
    }

    private static boolean isBefore(LoanRequest one, long incarnation, long number) {
        return one.incarnation() == incarnation ? one.number() < number : one.incarnation() < incarnation;
    }

    private Optional<ShortLeases.Own> shortLease() {
        return Optional.ofNullable(context.leases().shortLeases().own());
    }

    private synchronized boolean begin(LoanRequest.Lend request, ListenerType type, Consumer<NodeReply> replyTo) {
        LoanRequest question = questions.get(request.listener());
        ProcessOwner owner = host.owner();
        Optional<ShortLeases.Own> lease = shortLease();
        if (closed
                || question == null
                || isBefore(request, question)
                || !lease.equals(askedUnder.get(request.listener()))
                || context.directory().state() != NodeState.READY
                || !services.permit().getAsBoolean()
                || owner.outage() != null) {
            return false;
        }
        Transactions transactions = owner.transactions();
        MessageTable table = Objects.requireNonNull(transactions.messages());
        Loan loan = new Loan(
                request,
                new ListenerParts(
                        request.listener(), request.incarnation(), type, services, owner, transactions, table, threads),
                lease);
        threads.execute(() -> replyTo.accept(run(loan)));
        loans.add(loan);
        readyAtMillis = context.time().millis();
        watch();
        return true;
    }

    /** Blocks. */
    private NodeReply run(Loan loan) {
        Result result = Result.UNCHANGED;
        try {
            NextPlace place = new NextPlace(loan.parts, () -> {});
            try {
                if (hasExpired(loan.request) || !place.ask()) {
                    return NodeReply.RETRY;
                }
                result = attempt(loan, place.ticket());
            } finally {
                place.release();
            }
            if (!endUnlessNamed(loan) && result == Result.FINISHED) {
                loan.parts.table().events().delete(loan.rows());
                result = Result.DELETED;
            }
        } catch (Throwable e) {
            warnings.warn(loan.parts.subject() + " cannot read or change its events: " + LogText.explain(e));
        } finally {
            end(loan);
        }
        return NodeReply.text(0, result.name());
    }

    private boolean hasExpired(LoanRequest.Lend request) {
        return request.expiresAt() > 0 && context.time().epochMillis() > request.expiresAt();
    }

    private Result attempt(Loan loan, @Nullable Ticket place) {
        String name = loan.request.listener();
        return new ListenerCall(loan.parts, granted -> host.receivers.lastChance(name, granted), loan.methods, true)
                .run(loan.rows(), loan.request.suspected(), place);
    }

    private synchronized boolean endUnlessNamed(Loan loan) {
        return !loan.wasNamed && loans.remove(loan);
    }

    private synchronized void end(Loan loan) {
        loans.remove(loan);
    }

    private void watch() {
        if (!isWatching && !loans.isEmpty()) {
            isWatching = true;
            services.timer().after(LOOK_MILLIS, this::look);
        }
    }

    /** Holds no lock meanwhile, because an interruption may close a channel, which blocks. */
    private void look() {
        List<Loan> running = currentLoans();
        boolean all = mustEnd();
        running.stream()
                .filter(loan -> all || !loan.lease.equals(shortLease()))
                .forEach(loan -> loan.methods.interruptAll());
        running.forEach(this::reportIfStuck);
        synchronized (this) {
            isWatching = false;
            watch();
        }
    }

    private synchronized List<Loan> currentLoans() {
        return List.copyOf(loans);
    }

    /**
     * Others count on the end of the attempts when the listeners of this node stop, and a drain waits for them. A short lease that has
     * only just lapsed ends none.
     */
    private synchronized boolean mustEnd() {
        long now = context.time().millis();
        readyAtMillis = context.directory().state() == NodeState.READY ? now : readyAtMillis;
        boolean isLate = now - readyAtMillis > context.settings().drainTimeout().toMillis() * 3 / 4;
        return isLate || !context.leases().holds() || host.leaseStops().stopsListeners();
    }

    /** The node of the listener reports it too, but cannot see the stack. */
    private void reportIfStuck(Loan loan) {
        loan.methods
                .oldest()
                .filter(call -> !loan.wasReported && context.time().nanos() - call.beganNanos > LONG_NANOS)
                .ifPresent(call -> {
                    Exception where = new Exception("stack trace of the listener");
                    where.setStackTrace(call.thread.getStackTrace());
                    LOG.warn("{} has been handling one event on this node for 30 s", loan.parts.subject(), where);
                    loan.wasReported = true;
                });
    }

    public synchronized boolean isBusy() {
        return !loans.isEmpty();
    }

    public void close() {
        synchronized (this) {
            closed = true;
        }
        currentLoans().forEach(loan -> loan.methods.interruptAll());
    }
}
