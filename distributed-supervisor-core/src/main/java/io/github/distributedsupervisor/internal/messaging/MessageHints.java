package io.github.distributedsupervisor.internal.messaging;

import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.calls.MessageContent;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.protocol.Envelope;
import io.github.distributedsupervisor.internal.protocol.Payload;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transactions.DurableClasses;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Tells receivers that they have durable messages: after the commit of a sender, and when a sweep finds some. A receiver
 * answers a hint when it has worked through one batch, which sets the pace. Hints may be lost. Any thread.
 */
public final class MessageHints {

    private static final Logger LOG = LogText.logger(MessageHints.class);

    /** How many receivers of a backlog work at once. Hints of senders do not wait for them. */
    private static final int WINDOW = 32;

    /** Further hints of senders are left to the sweeps. */
    private static final int MOST_OPEN = 1_000;

    private static final int PAGE = 1_000;
    private static final int COUNT_PAUSES = 19;
    private static final long HINT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A lost node may still commit a message for so long. */
    private static final long LATE_MILLIS = 30_000;

    private final NodeContext context;
    private final MessageTable table;
    private final Channels channels;
    private final ChildHost host;
    private final ChildTypes types;
    private final Timer blocking;

    private final LimitedWarnings warnings;
    private final AtomicBoolean polls = new AtomicBoolean();

    /** Until then, the sweeps do not ask the database. */
    private volatile boolean inUse;

    /** Whether the next sweep asks once whether there are messages. */
    private volatile boolean looks;

    private volatile MessageBacklog backlog = MessageBacklog.NONE;
    private volatile long countAtMillis = Long.MIN_VALUE;

    // guarded by this object
    private final Map<String, Hint> open = new HashMap<>();
    private final Set<String> found = new LinkedHashSet<>();
    private int openOfBacklog;

    /** Where the next page of receivers begins; empty for the first. */
    private volatile String after = "";

    private static final class Hint {
        final String receiver;
        final boolean ofBacklog;

        /** Whether a message was committed after it was sent. */
        boolean again;

        /** The messages that were there when the receiver was not found. They may create it, and are refused if it stays missing. */
        List<StoredMessage> doubtful = List.of();

        Hint(String receiver, boolean ofBacklog) {
            this.receiver = receiver;
            this.ofBacklog = ofBacklog;
        }
    }

    public MessageHints(NodeContext context, MessageTable table, Channels channels, ChildHost host, ChildTypes types) {
        this.context = context;
        this.table = table;
        this.channels = channels;
        this.host = host;
        this.types = types;
        this.blocking = context.threads().ownThread("messages");

        this.warnings = new LimitedWarnings(LOG, context.time(), 1, Duration.ofMinutes(1));
        lookNowAndLater(); // this node may replace one whose loss it has not seen
    }

    // ---- sweeps

    /** This node has sent or found a message, so it polls from now on. */
    public void inUse() {
        inUse = true;
    }

    /** Blocks, unless this node knows that there are some. */
    public boolean mayHaveMessages() {
        if (!inUse && table.hasAny()) {
            inUse();
        }
        return inUse;
    }

    /** That node may have been the only one that polled. */
    public void nodeHasLeft() {
        lookNowAndLater();
    }

    private void lookNowAndLater() {
        looks = true;
        blocking.after(LATE_MILLIS, () -> looks = true);
    }

    /** Does not block. */
    public void sweep() {
        if ((inUse || looks || hasReceiversThatOthersLack())
                && context.saves().outage() == null
                && polls.compareAndSet(false, true)) {
            blocking.after(0, this::poll);
        }
    }

    /** A node can send to a type that it lacks, but cannot create such a child. */
    private boolean hasReceiversThatOthersLack() {
        NodeDirectory directory = context.directory();
        return types.known().stream()
                .filter(type -> types.classOf(type)
                        .filter(DurableClasses::isTransactional)
                        .isPresent())
                .anyMatch(type -> directory.view().nodesFor(type).size()
                        < directory.members().size());
    }

    private void poll() {
        boolean more = false;
        try {
            looks = false;
            if (mayHaveMessages()) {
                more = table.releaseDelayed(context.time().epochMillis());
                more |= readPage();
                countIfDue();
            }
        } catch (RuntimeException e) {
            looks = true;
            warnings.warn("cannot look for durable messages: " + LogText.explain(e));
        } finally {
            polls.set(false);
        }
        fillWindow();
        if (more) {
            blocking.after(0, this::sweep);
        }
    }

    /** Counting reads all messages, so it gets at most a twentieth of the time. */
    private void countIfDue() {
        long began = context.time().millis();
        if (began >= countAtMillis) {
            backlog = table.backlog(context.time().epochMillis());
            long now = context.time().millis();
            countAtMillis =
                    now + Math.max(context.settings().sweepInterval().toMillis() / 2, COUNT_PAUSES * (now - began));
        }
    }

    public MessageBacklog recentBacklog() {
        return backlog;
    }

    /** Returns whether the next page is needed at once, because all receivers of this one are held back. */
    private boolean readPage() {
        synchronized (this) {
            if (found.size() > PAGE) {
                return false;
            }
        }
        List<MessageTable.Head> heads = table.heads(after, PAGE);
        after = heads.size() < PAGE ? "" : heads.get(PAGE - 1).receiver();
        long now = context.time().epochMillis();
        synchronized (this) {
            heads.stream()
                    .filter(head -> head.retryAt() <= now && !open.containsKey(head.receiver()))
                    .forEach(head -> found.add(head.receiver()));
            return found.isEmpty() && !after.isEmpty();
        }
    }

    private void fillWindow() {
        for (Hint next = nextOfBacklog(); next != null; next = nextOfBacklog()) {
            send(next);
        }
    }

    private synchronized @Nullable Hint nextOfBacklog() {
        while (openOfBacklog < WINDOW && !found.isEmpty()) {
            Hint hint = new Hint(found.iterator().next(), true);
            found.remove(hint.receiver);
            if (open.putIfAbsent(hint.receiver, hint) == null) {
                openOfBacklog++;
                return hint;
            }
        }
        return null;
    }

    // ---- one hint

    /** Called after a commit. Does not block. */
    public void hint(String receiver) {
        Hint hint = new Hint(receiver, false);
        synchronized (this) {
            Hint earlier = open.get(receiver);
            if (earlier != null) {
                earlier.again = true;
            }
            if (earlier != null || open.size() >= MOST_OPEN) {
                return;
            }
            open.put(receiver, hint);
        }
        send(hint);
    }

    /**
     * It is a call, so a child that cannot receive durable messages refuses it as an unknown method. It creates a child only
     * for messages that were just read, because the last one may have ended the receiver.
     */
    private void send(Hint hint) {
        try {
            Payload call = Payload.ofCall(new Object[] {MessageContent.HINT}, types.codec());
            boolean creates = !hint.doubtful.isEmpty();
            Pending pending = new Pending(
                    Envelope.Kind.INVOKE,
                    channels.whereabouts.isHere(hint.receiver) ? call : call.encoded(types.codec()),
                    List.of(),
                    context.time().nanos() + HINT_NANOS,
                    Map.of(
                            MessageContent.HINT,
                            creates && types.startsOnDemand(hint.receiver) ? MessageContent.CREATES : ""),
                    (reply, failure) -> {
                        if (hasFailed(reply, failure)) {
                            blocking.after(0, () -> answered(hint, reply, failure));
                        } else {
                            answered(hint, reply, failure);
                        }
                    });
            pending.creates = creates;
            channels.send(hint.receiver, pending);
        } catch (RuntimeException e) {
            LOG.debug("cannot hint child '{}', which a sweep repeats", hint.receiver, e);
            close(hint);
        }
    }

    private static boolean hasFailed(@Nullable Reply reply, @Nullable RuntimeException failure) {
        return failure != null || reply instanceof Reply.Failed || reply instanceof Reply.Invalid;
    }

    /** Blocks only if the hint has failed. */
    private void answered(Hint hint, @Nullable Reply reply, @Nullable RuntimeException failure) {
        try {
            if (context.saves().outage() != null) {
                close(hint);
            } else if (reply instanceof Reply.Failed answerOfStart && !answerOfStart.crashed()) {
                isMissing(hint, answerOfStart.type() + ": " + answerOfStart.message());
            } else if (failure instanceof ChildNotFoundException && !types.declares(hint.receiver)) {
                isNotFound(hint);
            } else if (reply instanceof Reply.Invalid) {
                waits(hint, "its receiver is not transactional on the node that runs it");
            } else if (failure instanceof ChildUnavailableException) {
                waits(hint, String.valueOf(failure.getMessage()));
            } else {
                goOn(hint, reply instanceof Reply.Answer || reply instanceof Reply.Lost);
            }
        } catch (RuntimeException e) {
            warnings.warn("cannot save the failure of a durable message: " + LogText.explain(e));
            close(hint);
        }
        fillWindow();
        if (hint.ofBacklog && !after.isEmpty() && hasNothingFound()) {
            sweep();
        }
    }

    /** Only a node with the type can tell whether it starts on demand. */
    private void isNotFound(Hint hint) {
        String type = hint.receiver.substring(0, Math.max(0, hint.receiver.indexOf(':')));
        if (types.knows(type)) {
            isMissing(hint, "there is no such child, and its type does not start on demand");
        } else if (context.directory().view().nodesFor(type).isEmpty()) {
            waits(hint, "no node has the child type '" + type + "'");
        } else {
            close(hint);
        }
    }

    private synchronized boolean hasNothingFound() {
        return found.isEmpty();
    }

    /** The receivers of a backlog take turns. */
    private void goOn(Hint hint, boolean more) {
        boolean again = close(hint);
        if (again || (more && !hint.ofBacklog)) {
            hint(hint.receiver);
        } else if (more) {
            synchronized (this) {
                if (found.size() < PAGE) { // else a later page has it again
                    found.add(hint.receiver);
                }
            }
        }
    }

    /** Returns whether a message has come meanwhile. */
    private synchronized boolean close(Hint hint) {
        if (open.remove(hint.receiver, hint) && hint.ofBacklog) {
            openOfBacklog--;
        }
        return hint.again;
    }

    /** A message that was committed after the search may have come after the start of its receiver, so it gets another search. */
    private void isMissing(Hint hint, String cause) {
        hint.doubtful.forEach(message -> note(message, MessageFailure.refusal(message, cause)));
        hint.doubtful = table.next(hint.receiver).messages();
        if (hint.doubtful.isEmpty()) {
            goOn(hint, false);
        } else {
            send(hint);
        }
    }

    private void waits(Hint hint, String cause) {
        long now = context.time().epochMillis();
        table.next(hint.receiver).messages().stream()
                .findFirst()
                .filter(first -> !first.holdsBack(now))
                .ifPresent(first -> note(first, MessageFailure.untried(first, cause, now)));
        close(hint);
    }

    private void note(StoredMessage message, MessageFailure failure) {
        if (table.fail(message, failure, MessageTable.ANY_INCARNATION)) {
            host.messageFailed(
                    MessageContent.describe(message, failure, types.codec(), types.classOfEntity(message.receiver())));
        }
    }
}
