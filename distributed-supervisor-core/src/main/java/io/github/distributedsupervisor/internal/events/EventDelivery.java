package io.github.distributedsupervisor.internal.events;

import io.github.distributedsupervisor.Defaults;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.MessageContent;
import io.github.distributedsupervisor.internal.child.ProcessServices;
import io.github.distributedsupervisor.internal.child.Reception;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.transactions.ChildClass;
import io.github.distributedsupervisor.internal.transactions.EventRows;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.Permits;
import io.github.distributedsupervisor.internal.transactions.RetryRules;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes one attempt at an event, on the calling thread, and saves its failure by the rules of messages. Any thread. */
final class EventDelivery {

    enum Result {
        /** Its method has returned, and its row is still to be deleted. */
        FINISHED,
        NO_LONGER_DUE,
        DUE_AGAIN,
        /** A stop or an outage has come in between. */
        UNCHANGED
    }

    /** What method security and validation throw. */
    private static final Set<String> DENIALS = Set.of(
            "org.springframework.security.access.AccessDeniedException",
            "org.springframework.security.core.AuthenticationException",
            "jakarta.validation.ConstraintViolationException");

    private final ListenerParts parts;
    private final ProcessServices services;
    private final EventRows rows;
    private final Reception reception;
    private final BooleanSupplier interrupted;
    private final AtomicLong begunAt;

    EventDelivery(ListenerParts parts, Reception reception, BooleanSupplier interrupted) {
        this.parts = parts;
        this.services = parts.services();
        this.rows = parts.table().events();
        this.reception = reception;
        this.interrupted = interrupted;
        this.begunAt = new AtomicLong(parts.time().nanos());
    }

    /** @param suspected whether it may have been running when the last host was lost */
    Result attempt(StoredMessage beginning, boolean suspected) {
        StoredMessage event = rows.whole(beginning);
        if (event == null) {
            return Result.NO_LONGER_DUE;
        }
        int losses = suspected || event.failure() != null ? rulesFor(event).losses(suspected) : 0;
        if (losses == 0) {
            return deliver(event, 0);
        }
        return losses == RetryRules.MOST_LOSSES - 1
                ? holding(reception::lastChance, () -> afterLoss(event, losses))
                : afterLoss(event, losses);
    }

    /** Such an event is deleted at once, so that the next loss does not count against it. */
    private Result afterLoss(StoredMessage event, int losses) {
        Result noted = note(event, rulesFor(event).beforeAttempt(losses), losses > 1);
        Result result = noted == Result.DUE_AGAIN ? deliver(event, losses) : noted;
        if (result != Result.FINISHED) {
            return result;
        }
        rows.delete(List.of(event));
        return Result.NO_LONGER_DUE;
    }

    private static Result holding(Function<Runnable, Permits.Permit> permits, Supplier<Result> work) {
        CountDownLatch granted = new CountDownLatch(1);
        Permits.Permit permit = permits.apply(granted::countDown);
        try {
            return permit.acquire() || granted.await(1, TimeUnit.MINUTES) ? work.get() : Result.UNCHANGED;
        } catch (InterruptedException e) {
            return Result.UNCHANGED;
        } finally {
            permit.release();
        }
    }

    private Result deliver(StoredMessage event, int losses) {
        MessageContent content;
        Object value;
        Runnable leaveContext;
        try {
            content = MessageContent.of(event.content());
            value = valueIn(content);
            leaveContext = services.calls().contexts().restore(content.headers());
        } catch (IOException | RuntimeException | LinkageError e) {
            return note(event, rulesFor(event).untried(LogText.explain(e)), true);
        }
        try {
            EventCall call = new EventCall(parts, event, content, value);
            Permits connections = call.connections();
            long askedAt = parts.time().nanos();
            return connections == null
                    ? run(event, call, losses)
                    : holding(
                            granted -> connections.permit(MessageTable.typeOf(parts.name()), permit -> granted.run()),
                            () -> isLate(askedAt) ? Result.UNCHANGED : run(event, call, losses));
        } finally {
            leaveContext.run();
        }
    }

    /** Attempts that have waited long for a connection would begin together, above the rate. */
    private boolean isLate(long askedAt) {
        long interval = parts.type().interval().toNanos();
        long now = parts.time().nanos();
        long last =
                begunAt.getAndUpdate(earlier -> now - askedAt > interval && now - earlier < interval ? earlier : now);
        return interval > 0 && now - askedAt > interval && now - last < interval;
    }

    private Object valueIn(MessageContent content) {
        @Nullable Object[] values = content.decode(services.codec());
        Method method = parts.listener().method();
        if (values.length != 1 || !method.getParameterTypes()[0].isInstance(values[0])) {
            throw new IllegalArgumentException("it was saved for " + content.signature() + ", and does not fit "
                    + method + ". Deploy a version that takes it, or discard it");
        }
        return Objects.requireNonNull(values[0]);
    }

    private Result run(StoredMessage event, EventCall call, int losses) {
        if (interrupted.getAsBoolean() || !services.permit().getAsBoolean()) {
            return Result.UNCHANGED; // another node may have the listener
        }
        Throwable failure = call.run();
        Thread.interrupted();
        if (call.stage() == EventCall.Stage.COMMITTED) {
            return Result.NO_LONGER_DUE;
        }
        if (call.stage() == EventCall.Stage.WITHOUT_TRANSACTION && failure == null) {
            return Result.FINISHED;
        }
        if (interrupted.getAsBoolean() || parts.host().outage() != null) {
            return Result.UNCHANGED;
        }
        try {
            return note(
                    event,
                    failure == null
                            ? MessageFailure.refusal(event, "its method has asked for a rollback")
                            : judge(event, call, failure, losses),
                    true);
        } finally {
            Optional.ofNullable(FatalError.of(failure)).ifPresent(services.fatal());
        }
    }

    private MessageFailure judge(StoredMessage event, EventCall call, Throwable failure, int losses) {
        RetryRules rules = rulesFor(event);
        String cause = call.explain(failure);
        boolean listed =
                ChildClass.PLAIN.isAnswer(failure, DENIALS, services.calls().answers());
        if (FatalError.of(failure) != null) {
            return rules.failedFatally(losses, cause);
        } else if (call.stage() == EventCall.Stage.NOT_BEGUN) {
            return rules.notBegun(cause);
        } else if (failure instanceof BrokenTransactionException) {
            return rules.deadLetter(cause);
        } else if (failure instanceof RetryLaterException later) {
            return rules.retryLater(cause, later.retryAfter().orElse(null));
        } else if (call.stage() == EventCall.Stage.IN_DOUBT || (!listed && call.isTransient(failure))) {
            return rules.failedTransiently(cause, call.stage() == EventCall.Stage.NOT_COMMITTED);
        } else if (listed
                || !(failure instanceof RuntimeException
                        || failure instanceof Error
                        || failure instanceof InterruptedException)) {
            return MessageFailure.refusal(event, cause);
        }
        parts.host().eventCrashed(parts.name(), failure);
        return rules.crashed(cause);
    }

    /** Listeners have no earlier behaviour to keep. */
    private RetryRules rulesFor(StoredMessage event) {
        return RetryRules.of(event, parts.table(), Defaults.V0_5, parts.time());
    }

    private Result note(StoredMessage event, MessageFailure failure, boolean reports) {
        long now = parts.time().epochMillis();
        if (!rows.putOff(event, failure, now)) {
            return Result.NO_LONGER_DUE;
        }
        if (reports) {
            parts.host()
                    .messageFailed(MessageContent.describeEvent(event, failure, services.codec(), parts.listener()));
        }
        return failure.dueAt(now) == 0 ? Result.DUE_AGAIN : Result.NO_LONGER_DUE;
    }
}
