package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Thrown;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.TurnEnds;
import io.github.distributedsupervisor.internal.turn.Work;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.CallDurations;
import io.github.distributedsupervisor.internal.turn.mailbox.DeadlinePolicy;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.HeldAnswers;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Caller;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Retry;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.state.EntityOwner;
import io.github.distributedsupervisor.internal.turn.state.OnceCalls;
import io.github.distributedsupervisor.internal.turn.state.UnprovenKeys;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Makes the work for calls and casts: finds their methods, and turns results into replies. Used on the child's thread only. */
public final class CallHandling {

    private static final Logger LOG = LogText.logger(CallHandling.class);

    private static final Method ON_CALL = ChildMethods.ofChild("onCall", Object.class);
    private static final Method ON_CAST = ChildMethods.ofChild("onCast", Object.class);
    private static final Method ON_MESSAGE = ChildMethods.ofChild("onMessage", Object.class);

    /** A call with less time left gets the cause of its failure, which its sender would not know after a timeout. */
    private static final long LAST_ATTEMPT_MILLIS = 500;

    private final InstanceParts parts;
    private final ChildObject child;
    private final ProcessServices services;
    private final BackgroundWork background;
    private final TurnEnds ends;
    private final OnceCalls once;
    private final Invoker invoker;
    private final EntityOwner owner;

    public CallHandling(
            InstanceParts parts,
            BackgroundWork background,
            TurnEnds ends,
            OnceCalls once,
            Invoker invoker,
            EntityOwner owner) {
        this.owner = owner;
        this.parts = parts;
        this.child = parts.child();
        this.services = parts.services();
        this.background = background;
        this.ends = ends;
        this.once = once;
        this.invoker = invoker;
    }

    /** Refuses a call that can no longer finish in time, and returns null then. */
    public @Nullable Work workFor(Delivery delivery, long nowNanos) {
        long timeout = delivery.timeoutNanos();
        long left = delivery.expiresAtNanos() - nowNanos;
        boolean waited = delivery.canBeLate() && !DeadlinePolicy.isPrompt(timeout, left);
        Message work = new Message(
                delivery.hasCaller() && child.maker.losesAnswer() ? delivery.losingAnswer() : delivery, nowNanos);
        if (waited && parts.mailbox().durations.isTooLate(work.subject(), timeout, left)) {
            delivery.reply(Reply.Refused.LATE);
            return null;
        }
        return work;
    }

    private final class Message implements Work {

        private final Delivery delivery;
        private final Envelope envelope;
        private final long beganNanos;
        private final ChildMailbox.@Nullable Task task;
        private @Nullable Object message;
        private @Nullable Runnable leaveContext;
        private MessageObserver.@Nullable Handling observer;

        /** Null unless the call takes effect once. */
        private OnceCalls.@Nullable Begun receipt;

        /** Null until it is known, and for a message that needs no answer. */
        private @Nullable Reply reply;

        private @Nullable Throwable failure;
        private boolean refused;

        /** Whether its transaction could not begin, so that its method has not run. */
        private boolean notBegun;

        /** Whether its method runs without a transaction, so that a checkpoint may save a part of its change. */
        private boolean maySaveAhead;

        /** Whether the turn can still roll back without a crash when its result is known. */
        private boolean canRollBack;

        /** The reply of a turn that rolls back because its result cannot be sent; null for any other. */
        private @Nullable Reply unsendable;

        Message(Delivery delivery, long beganNanos) {
            this.beganNanos = beganNanos;
            this.delivery = delivery;
            this.envelope = delivery.envelope();
            this.task = delivery.task();
        }

        @Override
        public Delivery delivery() {
            return delivery;
        }

        @Override
        public @Nullable Method method() {
            if (task != null) {
                return task.method();
            }
            return switch (envelope.kind()) {
                case CALL -> ON_CALL;
                case CAST -> ON_CAST;
                case SEND -> ON_MESSAGE;
                case STREAM_SIGNAL -> null;
                case INVOKE, INVOKE_ONCE, INVOKE_CAST, SUBSCRIBE -> invokedMethod();
            };
        }

        private @Nullable Method invokedMethod() {
            try {
                return ChildMethods.of(child.get().getClass()).find(decoded());
            } catch (Throwable e) {
                return null; // admit refuses the message
            }
        }

        /** What calls of similar durations have in common: their method, or the class of their message. */
        Object subject() {
            try {
                return decoded() instanceof Object[] call && envelope.kind() != Envelope.Kind.CALL
                        ? String.valueOf(call[0])
                        : decoded().getClass();
            } catch (Throwable e) {
                return Object.class; // admit refuses the message
            }
        }

        private HeldReply held(Reply last) {
            Runnable measure = () -> {};
            if (delivery.hasCaller()) { // with copies of the fields, because the message must not wait for the commit
                CallDurations durations = parts.mailbox().durations;
                Time time = services.time();
                Object subject = subject();
                long began = beganNanos;
                long timeout = delivery.timeoutNanos();
                measure = () -> durations.add(subject, time.nanos() - began, timeout);
            }
            return new HeldReply(last, delivery, receipt == null ? List.of() : receipt.repetitions(), measure);
        }

        private Object decoded() {
            if (message == null) {
                message = task != null
                        ? task
                        : Objects.requireNonNull(
                                envelope.payload().value(services.codec()), "the decoded message is null");
            }
            return message;
        }

        @Override
        public void putBack() {
            parts.mailbox().putBack(delivery);
        }

        @Override
        public Admission admit(boolean inTransaction) {
            Object read = read();
            if (read == null) {
                return Admission.SKIPPED;
            }
            OnceCalls.Verdict verdict = once.admit(delivery, read, inTransaction);
            if (verdict instanceof OnceCalls.Answered answered) {
                reply = answered.reply();
                if (reply instanceof Reply.Lost) {
                    returnOrSend(reply);
                    return Admission.SKIPPED;
                }
                return reply == null ? Admission.SKIPPED : Admission.ANSWERED;
            }
            receipt = (OnceCalls.Begun) verdict;
            Observing observing = services.observing();
            if (observing != null && task == null) {
                observer = observing.handling(
                        envelope, read, child.maker.type(), parts.link().incarnation());
            }
            return Admission.RUN;
        }

        /** Also gives the thread the sender's context. Null when the message is refused. */
        private @Nullable Object read() {
            try {
                Object read = decoded();
                leaveContext = child.contexts().restore(envelope.headers());
                // a task is the child's own work, whatever tenant the scheduler's thread has
                String refusal = task == null && envelope.kind() != Envelope.Kind.STREAM_SIGNAL
                        ? owner.refusalOf(envelope.headers())
                        : null;
                if (refusal != null) {
                    delivery.reply(Reply.Failed.of(Rejection.OTHER_TENANT, refusal));
                    return null;
                }
                return read;
            } catch (Throwable e) {
                parts.ending().reportIfFatal(e);
                LOG.warn("child '{}' cannot read a message: {}", child.name, FailureText.summaryOf(e));
                delivery.reply(new Reply.Invalid(FailureText.messageOf(e)));
                return null;
            }
        }

        @Override
        public UnprovenKeys unprovenKeys() {
            return receipt == null ? UnprovenKeys.NONE : receipt.unprovenKeys();
        }

        @Override
        public void begins(boolean inTransaction) {
            maySaveAhead = !inTransaction;
            canRollBack = inTransaction || child.kind().isEntity();
            if (!envelope.kind().isAnswered() && envelope.kind() != Envelope.Kind.STREAM_SIGNAL) {
                delivery.reply(Reply.Accepted.INSTANCE);
            }
        }

        @Override
        public WorkKind kind() {
            if (task != null) {
                return WorkKind.EVENT;
            }
            return !delivery.hasCaller() ? WorkKind.CAST : receipt == null ? WorkKind.CALL : WorkKind.ONCE_CALL;
        }

        @Override
        public @Nullable Object run() throws Throwable {
            Child receiver = child.get();
            Object read = Objects.requireNonNull(message);
            switch (envelope.kind()) {
                case CALL -> {
                    return task != null ? task.run(receiver) : receiver.onCall(read);
                }
                case INVOKE, INVOKE_ONCE, SUBSCRIBE -> {
                    Runnable compareArguments = ChangedArguments.watch(parts, read);
                    try {
                        return invoker.invoke(envelope, read, receiver, background);
                    } finally {
                        compareArguments.run();
                    }
                }
                case STREAM_SIGNAL -> reply = Reply.Refused.NOT_HERE;
                case INVOKE_CAST -> ChildMethods.of(receiver.getClass()).invoke(receiver, read);
                case CAST -> receiver.onCast(read);
                case SEND -> receiver.onMessage(read);
            }
            return null;
        }

        @Override
        public void ended(EndOfTurn turn) {
            failure = turn.failure();
            refused = turn.refused();
            notBegun = turn.end() == End.NO_TRANSACTION;
            if (!delivery.hasCaller() && turn.outcome().retry() != Retry.NO) {
                putBack(); // no sender would retry it
                return;
            }
            if (failure != null && !delivery.hasCaller() && turn.outcome().caller() == Caller.OUTCOME) {
                LOG.warn(
                        "child '{}' threw an exception while it handled a message that needs no answer",
                        child.name,
                        failure);
            }
            if (envelope.kind().isAnswered()) {
                reply = replyTo(turn);
                if (receipt != null) {
                    once.end(receipt, reply, turn);
                }
            }
        }

        /** The sender retries a call with a receipt whose answer is lost. */
        private Reply replyTo(EndOfTurn turn) {
            Throwable thrown = turn.failure();
            if (thrown == null) {
                return answerOf(task != null ? null : turn.result(), canRollBack && turn.savesAll());
            }
            if (unsendable != null) {
                return unsendable;
            }
            if (turn.outcome().retry() != Retry.NO && turn.outcome().caller() == Caller.RETRY_LATER && !maySaveAhead) {
                return Reply.Lost.undone(explain(turn));
            }
            return switch (turn.outcome().retry() == Retry.NO ? turn.outcome().caller() : Caller.UNKNOWN) {
                case OUTCOME -> failureOf(thrown, false, turn.refused());
                case EXCEPTION -> failureOf(thrown, !ends.keepsItsClass(thrown), false);
                case CRASH -> failureOf(thrown, true, false);
                case RETRY_LATER -> Reply.Failed.of(new RetryLaterException(explain(turn)), false);
                case UNKNOWN -> new Reply.Lost(explain(turn));
            };
        }

        private String explain(EndOfTurn turn) {
            return "child '" + child.name + "' on node '"
                    + services.node().get().name() + "' " + turn.why();
        }

        private Reply answerOf(@Nullable Object result, boolean beforeCommit) {
            try {
                Payload payload = Payload.of(result, services.codec());
                // encoded now, because the thread that sends a held answer must not run code of the application
                Payload held = child.isDurable() ? payload.encoded(services.codec()) : payload;
                return new Reply.Answer(held.checked(services.limits(), "the answer", child.name, services.codec()));
            } catch (InvalidMessageException e) {
                String remedy = "Return a record or a list with the values that the caller needs";
                if (beforeCommit) {
                    unsendable = refusalOf(
                            e, "the call has rolled back, because its result cannot be sent. " + remedy + ": ");
                    throw e;
                }
                return refusalOf(e, Reply.Invalid.ANSWER);
            }
        }

        private static Reply refusalOf(InvalidMessageException cause, String beginning) {
            return cause instanceof MessageTooLargeException large
                    ? Reply.TooLarge.of(large)
                    : new Reply.Invalid(beginning + FailureText.messageOf(cause));
        }

        @Override
        public void withholdResult() {
            if (receipt != null) {
                once.replaceAnswer(receipt, Reply.Accepted.INSTANCE);
            }
        }

        /** Advice may also have changed the returned object itself, so it is encoded again. */
        @Override
        public boolean afterCommit(@Nullable Object result, @Nullable Throwable thrown) {
            failure = thrown;
            if (!delivery.hasCaller()) {
                return false;
            }
            reply = thrown == null
                    ? answerOf(result, false)
                    : failureOf(thrown, false, refused || child.isRefusal(child.get(), thrown));
            return receipt != null && !(thrown instanceof RetryLaterException) && once.replaceAnswer(receipt, reply);
        }

        private Reply failureOf(Throwable thrown, boolean isCrash, boolean isRefusal) {
            if (thrown instanceof UncallableException) {
                return new Reply.Invalid(FailureText.messageOf(thrown));
            }
            Thrown copy = task != null ? null : services.calls().writer().write(thrown);
            boolean asItself = isRefusal || (!isCrash && ends.keepsItsClass(thrown));
            return Reply.Failed.of(thrown, isCrash, asItself, copy);
        }

        @Override
        public void cutShort() {
            String why = "the child stopped before its answer was complete";
            failure = new CancellationException(why);
            if (receipt != null) {
                once.close(receipt);
            }
            send(new Reply.Lost(why));
            finished();
        }

        @Override
        public HeldAnswers.@Nullable Answer answer() {
            Reply ready = reply;
            if (ready == null) {
                return null;
            }
            if (task != null && !parts.ending().terminates()) {
                send(ready); // its submitter only learns that it has run
                return null;
            }
            return held(ready);
        }

        @Override
        public void notSaved(Throwable cause) {
            if (notBegun && reply != null) {
                returnOrSend(reply);
            } else if (receipt != null && reply instanceof Reply.Lost) {
                sendAheadOfLater(reply);
            } else if (reply != null) {
                send(reply);
            }
        }

        /**
         * Returns a call that has executed nothing to its sender if its child may move, as a hand-off does with those that wait. The
         * sender's later messages return too, and are taken at once, because the child goes on while its host decides.
         */
        private void returnOrSend(Reply otherwise) {
            long leftNanos = delivery.expiresAtNanos() - services.time().nanos();
            long patience = TimeUnit.NANOSECONDS.toMillis(leftNanos) - LAST_ATTEMPT_MILLIS;
            CompletableFuture<Boolean> moves =
                    patience > 0 ? parts.link().mayMove() : CompletableFuture.completedFuture(false);
            if (!moves.getNow(true) && !(otherwise instanceof Reply.Lost)) {
                send(otherwise); // nobody repeats it, so the later messages can stay
                return;
            }
            Runnable later = parts.mailbox().takeLaterThan(envelope);
            HeldReply returned = held(Reply.Refused.NOT_HERE);
            HeldReply failed = held(otherwise);
            services.timer().unlessDone(moves, patience, () -> moves.complete(false));
            var unused = moves.thenAcceptAsync(
                    returns -> {
                        (returns ? returned : failed).release(null);
                        later.run();
                    },
                    Runnable::run);
        }

        /** The sender repeats the call, so its later ones return to it too. It may send again upon the reply. */
        private void sendAheadOfLater(Reply lost) {
            Runnable later = parts.mailbox().takeLaterThan(envelope);
            send(lost);
            later.run();
        }

        private void send(Reply last) {
            held(last).release(null);
        }

        @Override
        public void finished() {
            if (observer != null) {
                observer.ended(failure);
            }
        }

        @Override
        public void left() {
            try {
                if (observer != null) {
                    observer.left();
                }
            } finally {
                if (leaveContext != null) {
                    leaveContext.run();
                }
            }
        }
    }

    /** @param repetitions calls that have arrived while their original was open, and get the same reply */
    private record HeldReply(Reply reply, Delivery delivery, List<Delivery> repetitions, Runnable measure)
            implements HeldAnswers.Answer {

        @Override
        public void release(@Nullable Throwable failure) {
            Reply sent = failure == null ? reply : replyAfter(failure);
            measure.run();
            delivery.reply(sent);
            for (int i = 0; i < repetitions.size(); i++) { // allocates nothing, because each call passes here
                repetitions.get(i).reply(sent);
            }
        }

        /** The sender repeats a call that takes effect once, and does so for a lost answer. */
        private Reply replyAfter(Throwable failure) {
            if (FailureText.unwrapped(failure) instanceof NotCommittedException certain
                    && delivery.envelope().kind() != Envelope.Kind.INVOKE_ONCE) {
                return Reply.Failed.of(
                        new RetryLaterException("the method of child '"
                                + delivery.envelope().name() + "' has run, but its last change is not saved, because "
                                + certain.getMessage()),
                        false);
            }
            return new Reply.Lost(
                    "the backups or the store have not confirmed its change: " + FailureText.summaryOf(failure));
        }

        @Override
        public long bytes() {
            Thrown thrown = reply instanceof Reply.Failed failed ? failed.thrown() : null;
            return delivery.envelope().size()
                    + (reply instanceof Reply.Answer answer ? answer.payload().size() : 0)
                    + (thrown == null ? 0 : thrown.size());
        }

        @Override
        public boolean isExpired(long nowNanos) {
            return delivery.isExpired(nowNanos) && repetitions.stream().allMatch(each -> each.isExpired(nowNanos));
        }
    }
}
