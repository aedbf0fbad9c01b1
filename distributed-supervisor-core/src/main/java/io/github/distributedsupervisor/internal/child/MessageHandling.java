package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.ChildMethods;
import io.github.distributedsupervisor.internal.calls.Thrown;
import io.github.distributedsupervisor.internal.calls.UncallableException;
import io.github.distributedsupervisor.internal.protocol.Envelope;
import io.github.distributedsupervisor.internal.protocol.Payload;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.DatabaseExceptions;
import io.github.distributedsupervisor.spi.ChildMailbox;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Makes the work for messages: finds their methods, and turns results into replies. Used on the child's thread only. */
final class MessageHandling {

    private static final Logger LOG = LogText.logger(MessageHandling.class);

    private static final Method ON_CALL = ChildMethods.ofChild("onCall", Object.class);
    private static final Method ON_CAST = ChildMethods.ofChild("onCast", Object.class);
    private static final Method ON_MESSAGE = ChildMethods.ofChild("onMessage", Object.class);

    private final InstanceParts parts;
    private final ChildObject child;
    private final ProcessServices services;
    private final Crashes crashes;
    private final FailedCommits commits;
    private final BackgroundWork background;
    private final OnceCalls once;
    private final Invoker invoker;

    MessageHandling(
            InstanceParts parts,
            Crashes crashes,
            FailedCommits commits,
            BackgroundWork background,
            OnceCalls once,
            Invoker invoker) {
        this.parts = parts;
        this.child = parts.child();
        this.services = parts.services();
        this.crashes = crashes;
        this.commits = commits;
        this.background = background;
        this.once = once;
        this.invoker = invoker;
    }

    Work workFor(Delivery delivery) {
        return new Message(delivery.hasCaller() && child.maker.losesAnswer() ? delivery.losingAnswer() : delivery);
    }

    private final class Message implements Work {

        private final Delivery delivery;
        private final Envelope envelope;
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

        Message(Delivery delivery) {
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
        public Admission admit() {
            Object read = read();
            if (read == null) {
                return Admission.SKIPPED;
            }
            OnceCalls.Verdict verdict = once.admit(delivery, read);
            if (verdict instanceof OnceCalls.Answered answered) {
                reply = answered.reply();
                return reply == null ? Admission.SKIPPED : Admission.ANSWERED;
            }
            receipt = (OnceCalls.Begun) verdict;
            Observing observing = services.observing();
            if (observing != null && task == null) {
                observer = observing.handling(
                        envelope, read, child.maker.type(), parts.owner().incarnation());
            }
            return Admission.RUN;
        }

        /** Also gives the thread the sender's context. Null when the message is refused. */
        private @Nullable Object read() {
            try {
                Object read = decoded();
                leaveContext = child.contexts().restore(envelope.headers());
                return read;
            } catch (Throwable e) {
                parts.ending().reportIfFatal(e);
                LOG.warn("child '{}' cannot read a message: {}", child.name, FailureText.summaryOf(e));
                delivery.reply(new Reply.Invalid(FailureText.messageOf(e)));
                return null;
            }
        }

        @Override
        public void begins() {
            if (!envelope.kind().isAnswered() && envelope.kind() != Envelope.Kind.STREAM_SIGNAL) {
                delivery.reply(Reply.Accepted.INSTANCE);
            }
        }

        @Override
        public boolean hasCaller() {
            return delivery.hasCaller();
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
                    return invoker.invoke(envelope, read, receiver, background);
                }
                case STREAM_SIGNAL -> reply = Reply.Refused.NOT_HERE;
                case INVOKE_CAST -> ChildMethods.of(receiver.getClass()).invoke(receiver, read);
                case CAST -> receiver.onCast(read);
                case SEND -> receiver.onMessage(read);
            }
            return null;
        }

        @Override
        public void returned(@Nullable Object result) {
            if (envelope.kind().isAnswered()) {
                conclude(answerOf(task != null ? null : result));
            }
        }

        private Reply answerOf(@Nullable Object result) {
            try {
                Payload payload = Payload.of(result, services.codec());
                payload.check(services.limits(), child.name);
                // encoded now, because the thread that sends a held answer must not run code of the application
                return new Reply.Answer(child.isDurable() ? payload.encoded(services.codec()) : payload);
            } catch (MessageTooLargeException e) {
                return Reply.TooLarge.of(e);
            } catch (InvalidMessageException e) {
                return new Reply.Invalid(Reply.Invalid.ANSWER + FailureText.messageOf(e));
            }
        }

        @Override
        public boolean isCrash(Throwable thrown) {
            refused = !child.isDisposed() && child.isRefusal(child.get(), thrown);
            return !refused && crashes.isCrash(thrown);
        }

        @Override
        public boolean isChosen(Throwable thrown) {
            return crashes.isListed(thrown)
                    || (hasCaller() && !(thrown instanceof RuntimeException || DatabaseExceptions.isOne(thrown)));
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
            if (!hasCaller()) {
                return false;
            }
            refused = thrown != null && child.isRefusal(child.get(), thrown);
            reply = thrown == null ? answerOf(result) : failureOf(thrown, false);
            return receipt != null && !(thrown instanceof RetryLaterException) && once.replaceAnswer(receipt, reply);
        }

        @Override
        public void threw(Throwable thrown, boolean isCrash) {
            failure = thrown;
            commits.ended(thrown, task == null);
            if (!delivery.hasCaller() && !parts.ending().crashed()) {
                LOG.warn(
                        "child '{}' threw an exception while it handled a message that needs no answer",
                        child.name,
                        thrown);
            }
            if (!envelope.kind().isAnswered()) {
                return;
            }
            if (thrown instanceof UncallableException) {
                conclude(new Reply.Invalid(FailureText.messageOf(thrown)));
            } else {
                conclude(failureOf(thrown, isCrash));
            }
        }

        private Reply failureOf(Throwable thrown, boolean isCrash) {
            Thrown copy = task != null ? null : services.calls().writer().write(thrown);
            return Reply.Failed.of(thrown, isCrash, refused, copy);
        }

        /** The sender repeats a call that has a receipt. Another call runs at most once, so its caller decides. */
        @Override
        public void setBack(Setback setback) {
            String why = "child '" + child.name + "' on node '"
                    + services.node().get().name() + "' " + setback.why();
            failure = new RetryLaterException(why);
            if (receipt != null) {
                once.cancel(receipt);
            }
            if (envelope.kind().isAnswered()) {
                reply = receipt != null || setback.effect() == Setback.Effect.UNKNOWN
                        ? new Reply.Lost(why)
                        : Reply.Failed.of(failure, false);
            }
        }

        @Override
        public boolean notBegun(Setback setback) {
            setBack(setback);
            if (delivery.hasCaller()) {
                send(Objects.requireNonNull(reply));
            } else {
                putBack(); // nobody would repeat it
            }
            return !delivery.hasCaller();
        }

        /** The receipt is complete before the turn's change is collected. */
        private void conclude(Reply given) {
            reply = receipt == null ? given : once.end(receipt, given);
        }

        @Override
        public void cutShort() {
            String why = "the child stopped before its answer was complete";
            failure = new CancellationException(why);
            conclude(new Reply.Lost(why));
            send(Objects.requireNonNull(reply));
            finished();
        }

        @Override
        public boolean showsState() {
            return reply != null && task == null;
        }

        @Override
        public boolean answersWithException() {
            return reply instanceof Reply.Failed && task == null;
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
            return new HeldReply(ready, delivery, receipt == null ? List.of() : receipt.repetitions());
        }

        /** An answer that a reentrant child completes after its crash has no state behind it. */
        @Override
        public void takenBack(Throwable crash) {
            if (reply != null) {
                send(reply instanceof Reply.Answer && task == null ? new Reply.Lost("the child has crashed") : reply);
            }
        }

        @Override
        public void notCaptured(Throwable cause) {
            if (reply != null) {
                send(Reply.Failed.of(cause, true));
            }
        }

        private void send(Reply last) {
            new HeldReply(last, delivery, receipt == null ? List.of() : receipt.repetitions()).release(null);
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

        @Override
        public boolean isRepeated() {
            return receipt != null;
        }
    }

    /** @param repetitions calls that have arrived while their original was open, and get the same reply */
    private record HeldReply(Reply reply, Delivery delivery, List<Delivery> repetitions) implements HeldAnswers.Answer {

        @Override
        public void release(@Nullable Throwable failure) {
            Reply sent = failure == null
                    ? reply
                    : new Reply.Lost("the backups or the store have not confirmed its change: "
                            + FailureText.summaryOf(failure));
            delivery.reply(sent);
            for (int i = 0; i < repetitions.size(); i++) { // allocates nothing, because each call passes here
                repetitions.get(i).reply(sent);
            }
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
