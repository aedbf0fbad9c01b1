package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Decides on the durable messages of a receiver that a hint has not reached. Blocks. */
final class Undelivered {

    private static final Logger LOG = LogText.logger(Undelivered.class);

    /** Counts the messages for existing children that have found none. */
    final LongAdder dropped = new LongAdder();

    private final MessageParts parts;
    private final LimitedWarnings warnings;

    Undelivered(MessageParts parts) {
        this.parts = parts;
        this.warnings = new LimitedWarnings(LOG, parts.context().time(), 1, Duration.ofMinutes(1));
    }

    /**
     * Returns the messages for which the receiver must be searched once more. Either all of them may create it, or none.
     *
     * @param doubtful those that were read before the search that has failed
     */
    List<StoredMessage> after(
            String receiver, List<StoredMessage> doubtful, @Nullable Reply reply, @Nullable RuntimeException failure) {
        try {
            if (!decides()) {
                return List.of();
            } else if (reply instanceof Reply.Failed ofStart && !ofStart.crashed()) {
                doubtful.forEach(message -> refuse(message, ofStart.type() + ": " + ofStart.message()));
                return nextOf(receiver);
            } else if (failure instanceof ChildNotFoundException && knowsAsMissing(receiver)) {
                doubtful.forEach(this::giveUp);
                return nextOf(receiver);
            } else if (reply instanceof Reply.Invalid) {
                waits(receiver, "it is not transactional on the node that runs it");
            } else if (failure instanceof ChildUnavailableException) {
                waits(receiver, String.valueOf(failure.getMessage()));
            }
        } catch (RuntimeException e) {
            warnings.warn("cannot save the failure of a durable message: " + LogText.explain(e));
        }
        return List.of();
    }

    /**
     * Notes the failure of a receiver whose start has failed since a time, although it exists. Its mailbox keeps the hint
     * for the next start, so no answer tells of that. Returns whether this is the case.
     */
    boolean failsToStart(ChildRecord receiver, long since) {
        ChildFailure last = receiver.history().lastFailure();
        if (receiver.phase() == Phase.RUNNING
                || last == null
                || !FailedStarts.isOfStart(last)
                || last.at().toEpochMilli() < since) {
            return false;
        }
        try {
            if (decides()) {
                waits(receiver.name(), "child '" + receiver.name() + "' cannot start: " + last.summary());
                return true;
            }
        } catch (RuntimeException e) {
            warnings.warn("cannot save the failure of a durable message: " + LogText.explain(e));
        }
        return false;
    }

    /** A client or a stopped node leaves that to the sweeps of others, because it may be the only process that misses the receiver. */
    private boolean decides() {
        return parts.context().saves().outage() == null
                && !parts.context().directory().isClient()
                && !parts.context().directory().isStopped();
    }

    /** Only a node with the type can tell whether it starts on demand. A declared child is about to start. */
    private boolean knowsAsMissing(String receiver) {
        return parts.types().knows(MessageTable.typeOf(receiver))
                && !parts.types().declares(receiver);
    }

    /** A message that was committed after the search may have come after the start of its receiver. */
    private List<StoredMessage> nextOf(String receiver) {
        List<StoredMessage> next = parts.table().next(receiver).messages();
        return next.stream()
                .takeWhile(each -> mayCreate(each) == mayCreate(next.get(0)))
                .toList();
    }

    static boolean mayCreate(StoredMessage message) {
        return MessageContent.onlyFor(message) == null;
    }

    private void giveUp(StoredMessage message) {
        if (mayCreate(message)) {
            refuse(message, "there is no such child, and its type does not start on demand");
        } else if (parts.table().drop(message) && !MessageContent.isToItself(message)) {
            LOG.debug("message {} is dropped, because there is no child '{}'", message.id(), message.receiver());
            dropped.increment();
        }
    }

    private void refuse(StoredMessage message, String cause) {
        parts.fail(message, MessageFailure.refusal(message, cause), MessageTable.ANY_INCARNATION);
    }

    private void waits(String receiver, String cause) {
        Time time = parts.context().time();
        parts.table()
                .first(receiver)
                .filter(first -> !first.holdsBack(time.epochMillis()))
                .ifPresent(first -> parts.fail(
                        first,
                        RetryRules.of(first, parts.table(), time).unreached(LogText.of(cause)),
                        MessageTable.ANY_INCARNATION));
    }
}
