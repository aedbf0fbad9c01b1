package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.TenantUpgrade;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.Attempt;
import io.github.distributedsupervisor.internal.turn.hosting.Reception;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives one instance its durable messages in their order, one attempt at a time. It reads after a hint, which has no
 * message, because it could overtake one that was lost. Used on the child's thread only, except where noted.
 */
public final class OrderedReader implements Attempt.Receiver {

    /** The reply to a hint when nothing is left that could be delivered now. */
    public static final Reply DONE = Reply.Accepted.INSTANCE;

    /** The reply that asks for another hint. */
    static final Reply MORE = new Reply.Answer(Payload.NULL);

    /** After this time a batch ends early, so that slow receivers take turns, and a pause takes effect. */
    private static final long BATCH_MILLIS = 1_000;

    /** The most messages that share a commit. */
    private static final int MOST_SHARED = 50;

    final Reception reception;

    private final MessageTable table;
    private final Transactions transactions;
    private final InstanceParts parts;
    private final String plain;
    private final Queue<StoredMessage> batch = new ArrayDeque<>();

    /** The hints that have come since the last read began, and those that wait for the end of the batch. */
    private final List<Delivery> unread = new ArrayList<>(1);

    private final List<Delivery> served = new ArrayList<>(1);
    private boolean more;

    /** How many of the next messages have passed without their commit. */
    private int shared;

    /** So many messages commit alone after a failure or a lost node, because any of a shared commit may be the cause. */
    private int alone;

    private boolean mailboxIsNext;
    private boolean createdForNothing;
    private boolean mayBeCreated;
    private boolean createdBeforeRead;
    private boolean hasAnswered;
    private long readAtMillis;
    private volatile long hintExpiresAtNanos;

    /** Asked for with a hint, and given back at the end of the batch. */
    private volatile @Nullable Ticket place;

    private volatile @Nullable Ticket lastChance;

    /** While it waits for this, it holds no place and may sleep, because each sweep hints again. */
    private volatile @Nullable Ticket retry;

    /** @param plain the name of the child without a tenant */
    public OrderedReader(InstanceParts parts, MessageTable table, String plain) {
        this.plain = plain;
        this.parts = parts;
        this.table = table;
        this.transactions = parts.owner().transactions();
        this.reception = parts.owner().receptionOf(parts.name(), table.policies());
    }

    public void hinted(Delivery hint) {
        long now = parts.services().time().nanos();
        unread.removeIf(each -> each.isExpired(now)); // during an outage
        unread.add(hint);
        hintExpiresAtNanos = now + TimeUnit.MILLISECONDS.toNanos(hint.envelope().remainingMillis());
        askForPlace();
    }

    private void askForPlace() {
        if (place == null && (!unread.isEmpty() || mayRetry())) {
            Ticket asked = reception.place(parts.thread()::wake);
            place = asked;
            asked.acquire();
        }
    }

    /** Whether there is a message to handle, or a reason to read. Can be called on any thread. */
    public boolean isActive() {
        Ticket own = place;
        Ticket last = lastChance;
        return own == null ? mayRetry() : own.isGranted() && (last == null || last.isGranted());
    }

    private boolean mayRetry() {
        Ticket own = retry;
        return own != null && own.isGranted();
    }

    /** A child that waits for a place may sleep when its hint has expired, because the dispatcher then wakes another. Any thread. */
    public boolean keepsAwake() {
        return isActive()
                || mayRetry()
                || (place != null
                        && (hintExpiresAtNanos - parts.services().time().nanos() > 0 || reception.failedOverAt() > 0));
    }

    /** The attempt at the next message, which stays until it is {@link #handled}. Null when there is none, or the mailbox has its turn. */
    public @Nullable Attempt next() {
        askForPlace();
        if (place == null || !isActive() || (mailboxIsNext && parts.mailbox().hasNext())) {
            mailboxIsNext = false;
            return null;
        }
        shared = 0;
        if (batch.isEmpty()) {
            read();
        }
        StoredMessage next = batch.peek();
        if (next == null || next.holdsBack(parts.services().time().epochMillis())) {
            endBatch(DONE);
            return null;
        }
        if (next.isDelayedRetry() && !takeRetry()) {
            yieldPlace(DONE);
            return null;
        }
        long lostAt = reception.hostLostAt(); // only a message that was due before it can have caused it
        boolean hostWasLost = next.dueSince() < lostAt && !next.holdsBack(lostAt);
        Attempt attempt = new Attempt(this, parts.services(), transactions, next, hostWasLost);
        if (hostWasLost || next.failure() != null) {
            alone = MOST_SHARED;
        }
        if (lastChance == null && attempt.isLastChance()) {
            Ticket asked = reception.lastChance(parts.thread()::wake);
            lastChance = asked;
            return asked.acquire() ? attempt : null;
        }
        return attempt;
    }

    private boolean takeRetry() {
        Ticket asked = Objects.requireNonNullElseGet(retry, () -> reception.retry(parts.thread()::wake));
        retry = asked;
        return asked.acquire();
    }

    private void endRetry() {
        Optional.ofNullable(retry).ifPresent(Ticket::release);
        retry = null;
    }

    /** Returns whether the attempt may begin. Only the first one after a failover counts the lost node. */
    boolean announce(Attempt attempt) {
        if (!attempt.followsLoss()) {
            return true;
        }
        Attempt.Row row = attempt.announce();
        if (row != Attempt.Row.NOT_SAVED) {
            reception.forgetFailover();
        }
        if (row != Attempt.Row.DUE) {
            failed(row);
        }
        return row == Attempt.Row.DUE;
    }

    @Override
    public boolean save(StoredMessage message, MessageFailure failure) {
        try {
            return table.fail(message, failure, parts.link().incarnation());
        } catch (RuntimeException e) {
            parts.link().setBack("cannot save the failure of a durable message: " + FailureText.summaryOf(e));
            return false;
        }
    }

    @Override
    public void report(StoredMessage message, MessageFailure failure, @Nullable Throwable unexpected) {
        Class<?> type = parts.child().classOf(parts.child().get());
        parts.owner()
                .messageFailed(
                        MessageContent.describe(
                                message, failure, parts.services().codec(), type),
                        unexpected);
    }

    @Override
    public void reportUnsaved(Throwable unexpected) {
        parts.owner()
                .workFailed(
                        parts.name(), "entity '" + parts.name() + "' has rolled back a durable message", unexpected);
    }

    /** Whether the last read has found nothing that may create this child, although a hint may have done that. */
    public boolean wasCreatedForNothing() {
        return createdForNothing;
    }

    /** Whether the messages are handled for which a hint may have created this child. */
    public boolean hasServedItsCreator() {
        return mayBeCreated && place == null;
    }

    /** The next read decides whether this child was created for nothing, even if its own hint could not create it. */
    public void decideAtNextRead() {
        createdBeforeRead = mayBeCreated;
        createdForNothing = false;
    }

    private void read() {
        readAtMillis = parts.services().time().millis();
        served.addAll(unread);
        unread.clear();
        try {
            MessageTable.Batch read = readInOrder();
            batch.addAll(read.messages());
            more = read.more();
            mayBeCreated = createdBeforeRead
                    || served.stream()
                            .anyMatch(hint -> MessageContent.CREATES.equals(
                                    hint.envelope().headers().get(MessageContent.HINT)));
            createdBeforeRead = false;
            createdForNothing = mayBeCreated && (batch.isEmpty() || MessageContent.onlyFor(batch.element()) != null);
        } catch (RuntimeException e) {
            parts.link().setBack("cannot read its durable messages: " + LogText.explain(e)); // a sweep hints again
        }
    }

    /** During an upgrade, an earlier message may wait under the plain name. It has committed by the time that a later one is read. */
    private MessageTable.Batch readInOrder() {
        TenantUpgrade upgrade = parts.services().calls().contexts().tenants().upgrade;
        MessageTable.Batch read = table.next(parts.name());
        while (!read.messages().isEmpty()
                && upgrade.mayMissMessages()
                && upgrade.concerns(plain)
                && upgrade.forwardMessages(plain)) {
            MessageTable.Batch again = table.next(parts.name());
            if (Collections.indexOfSubList(idsOf(again), idsOf(read)) == 0) {
                break;
            }
            read = again;
        }
        return read;
    }

    private static List<Long> idsOf(MessageTable.Batch batch) {
        return batch.messages().stream().map(StoredMessage::id).toList();
    }

    /** The next message waits for its transaction. A large one is read again then, because thousands of children may wait. */
    void putBack() {
        if (batch.element().content().length > MessageTable.BATCH_BYTES) {
            batch.clear();
        }
    }

    /** Whether the commit of the next message may wait, because another one follows it or waits already. */
    boolean mayShareCommit() {
        return alone == 0 && (shared > 0 || batch.size() > 1);
    }

    /** The next message waits for a shared commit. Returns the attempt that may join it now; null for none. */
    public @Nullable Attempt nextToShare() {
        batch.remove();
        StoredMessage next = batch.peek();
        boolean mayJoin = ++shared < MOST_SHARED
                && next != null
                && next.failure() == null
                && next.dueSince() >= reception.failedOverAt()
                && !parts.mailbox().hasNext()
                && parts.services().permit().getAsBoolean();
        return next != null && mayJoin ? new Attempt(this, parts.services(), transactions, next, false) : null;
    }

    /** The next message has taken effect, or was set aside. */
    void handled() {
        batch.remove();
        alone = Math.max(0, alone - 1);
        committed();
    }

    /** The messages that have passed have their commit. */
    public void committed() {
        mailboxIsNext = true;
        endRetry();
        if (batch.isEmpty() || lastChance != null || parts.services().time().millis() - readAtMillis > BATCH_MILLIS) {
            endBatch(more || !batch.isEmpty() ? MORE : DONE);
        }
    }

    /** A later message may pass the failed one only when that is set aside. Otherwise a sweep hints again when it is due. */
    void failed(Attempt.Row row) {
        if (row == Attempt.Row.SET_ASIDE) {
            handled();
        } else {
            endBatch(DONE);
        }
    }

    /** The row of the next message has changed. */
    void readAgain() {
        batch.clear();
    }

    /** Can be called on any thread, for an instance whose method may never return. */
    public void freePlaces() {
        Stream.of(place, lastChance, retry).filter(Objects::nonNull).forEach(Ticket::release);
    }

    /** This instance takes no message for now, and asks for another hint. */
    public void stop() {
        served.addAll(unread);
        unread.clear();
        endBatch(MORE);
    }

    private void endBatch(Reply reply) {
        endRetry();
        yieldPlace(reply);
    }

    private void yieldPlace(Reply reply) {
        List<Delivery> answered = List.copyOf(served);
        served.clear();
        batch.clear();
        Stream.of(place, lastChance).filter(Objects::nonNull).forEach(Ticket::release);
        place = null;
        lastChance = null;
        askForPlace();
        if (!answered.isEmpty()) {
            answer(() -> answered.forEach(hint -> hint.reply(reply)));
        }
    }

    /** The answer lets the dispatcher wake the next child, so the first one waits until there is memory for that. */
    private void answer(Runnable replies) {
        long delay = hasAnswered ? 0 : reception.millisAfterWake();
        hasAnswered = true;
        if (delay == 0) {
            replies.run();
        } else {
            parts.services().timer().after(delay, replies);
        }
    }
}
