package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Defaults;
import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.ChildMethods;
import io.github.distributedsupervisor.internal.calls.DefaultMethods;
import io.github.distributedsupervisor.internal.calls.OnceMethod;
import io.github.distributedsupervisor.internal.calls.Rejection;
import io.github.distributedsupervisor.internal.calls.Thrown;
import io.github.distributedsupervisor.internal.calls.UncallableException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.ChildMailbox;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes messages to a child and sends its answers. Decides which exceptions are answers and which are crashes. Used on
 * the child's thread only.
 */
final class MessageHandling {

    private static final Logger LOG = LoggerFactory.getLogger(MessageHandling.class);

    private final String name;
    private final ChildInstance instance;
    private final ProcessServices services;
    private final InstanceMaker maker;
    // messages whose answer is not complete yet, compared by identity; created on first use, because most children
    // answer at once
    private Set<Delivery> awaited = Set.of();
    private volatile boolean awaits;
    private volatile Set<String> answers;
    private MessageTraits traits = MessageTraits.NONE;
    private Map<String, OnceMethod> onceMethods = Map.of();
    private Map<String, DefaultMethods.HiddenKey> hiddenKeys = Map.of();
    private @Nullable OnceCalls once;

    MessageHandling(String name, ChildInstance instance, ProcessServices services, InstanceMaker maker) {
        this.name = name;
        this.instance = instance;
        this.services = services;
        this.maker = maker;
        this.answers = maker.answers();
    }

    /** Replaces the exceptions that the spec lists as answers. Can be called on any thread. */
    void follow(Set<String> newAnswers) {
        answers = newAnswers;
    }

    /** Reads the annotation of a new child's class, and lets its factory use the mailbox. */
    void begin(Child child) {
        ChildFactory factory = maker.factory();
        Class<?> type = factory == null ? child.getClass() : factory.classOf(child);
        traits = MessageTraits.of(type);
        onceMethods = OnceMethod.allOf(type);
        hiddenKeys = DefaultMethods.thatHideKeys(type);
        if (factory != null) {
            factory.reportTransactions(child, instance.commits::begin);
            factory.attach(child, new TaskMailbox(name, instance.process().mailbox(), services));
        }
    }

    void handle(Delivery delivery) {
        Envelope envelope = delivery.envelope();
        ChildMailbox.Task task = delivery.task();
        Object message;
        Runnable leaveContext;
        try {
            message = task != null
                    ? task
                    : Objects.requireNonNull(envelope.payload().value(services.codec()), "the decoded message is null");
            leaveContext = services.calls().contexts().restore(envelope.headers());
        } catch (Throwable e) {
            instance.reportIfFatal(e);
            LOG.warn("child '{}' cannot read a message: {}", name, LogText.of(FailureText.summaryOf(e)));
            delivery.reply(new Reply.Invalid(FailureText.messageOf(e)));
            return;
        }
        try {
            Delivery admitted = admit(delivery, message);
            if (admitted != null) {
                receive(task != null ? admitted : observed(admitted, message), message);
            }
        } finally {
            leaveContext.run();
        }
    }

    /** Null when the call takes effect once, and was answered without its method. */
    private @Nullable Delivery admit(Delivery delivery, Object message) {
        Envelope.Kind kind = delivery.envelope().kind();
        boolean numbered = kind == Envelope.Kind.INVOKE_ONCE;
        if (!(message instanceof Object[] call && call.length > 0 && call[0] instanceof String signature)
                || !(numbered || kind == Envelope.Kind.INVOKE)) {
            return delivery;
        }
        DefaultMethods.HiddenKey hidden = hiddenKeys.get(signature);
        if (hidden != null
                && (hidden.isParameter() || services.calls().defaults().includes(Defaults.V0_4))) {
            delivery.reply(Reply.Failed.of(
                    Rejection.UNSUPPORTED,
                    "on node '" + services.node().get().name() + "' cannot promise that " + signature
                            + " takes effect once, because " + hidden.why()));
            return null;
        }
        if (!numbered && !onceMethods.containsKey(signature)) {
            return delivery;
        }
        try {
            if (once == null) {
                once = new OnceCalls(instance, services);
            }
            return once.admit(delivery, call, onceMethods.get(signature));
        } catch (Throwable e) {
            instance.reportIfFatal(e);
            delivery.reply(
                    new Reply.Invalid("the call cannot be compared with earlier ones: " + FailureText.summaryOf(e)));
            return null;
        }
    }

    private Delivery observed(Delivery delivery, Object message) {
        Observing observing = services.observing();
        return observing == null
                ? delivery
                : delivery.observedBy(observing.handling(
                        delivery.envelope(),
                        message,
                        maker.type(),
                        instance.process().incarnation()));
    }

    private void receive(Delivery delivery, Object message) {
        Envelope envelope = delivery.envelope();
        ChildMailbox.Task task = delivery.task();
        CurrentChild current = CurrentChild.enter(name, envelope.callers());
        Throwable failure = null;
        try {
            Child receiver = instance.child();
            switch (envelope.kind()) {
                case CALL -> answer(delivery, () -> task != null ? task.run(receiver) : receiver.onCall(message));
                case INVOKE, INVOKE_ONCE, SUBSCRIBE ->
                    answer(
                            delivery,
                            () -> services.invoker().invoke(envelope, message, receiver, instance.background()));
                case STREAM_SIGNAL -> delivery.reply(Reply.Refused.NOT_HERE);
                case INVOKE_CAST -> {
                    delivery.reply(Reply.Accepted.INSTANCE);
                    ChildMethods.of(receiver.getClass()).invoke(receiver, message);
                }
                case CAST -> {
                    delivery.reply(Reply.Accepted.INSTANCE);
                    receiver.onCast(message);
                }
                case SEND -> {
                    delivery.reply(Reply.Accepted.INSTANCE);
                    receiver.onMessage(message);
                }
            }
        } catch (Throwable e) {
            failure = e;
            if (isCrash(e) && !isRefusal(e)) {
                instance.requestEnd(e);
            }
            instance.commits.ended(e, true);
            if (!instance.crashed()) {
                logUnanswered(e);
            }
        } finally {
            current.leave();
            if (!envelope.kind().isAnswered()) {
                delivery.ended(failure);
            }
            delivery.left();
        }
    }

    private void logUnanswered(Throwable failure) {
        LOG.warn(
                "child '{}' threw an exception while it handled a message that needs no answer",
                name,
                LogText.of(failure));
    }

    /** Calls the child and returns its answer. */
    private interface Handler {
        @Nullable
        Object handle() throws Throwable;
    }

    private void answer(Delivery delivery, Handler handler) {
        Object answer;
        try {
            answer = handler.handle();
        } catch (Throwable e) {
            fail(delivery, e);
            return;
        }
        if (answer instanceof CompletionStage<?> later) {
            answerLater(delivery, later.toCompletableFuture());
        } else {
            succeed(delivery, answer);
        }
    }

    /**
     * Sends the answer when the future is complete. Until then the next message waits, unless the child is reentrant.
     * No thread is blocked.
     */
    private void answerLater(Delivery delivery, CompletableFuture<?> answer) {
        if (awaited.isEmpty()) {
            awaited = Collections.newSetFromMap(new IdentityHashMap<>());
        }
        awaited.add(delivery);
        Termination ending = instance.termination();
        if (ending != null) {
            ending.askedBy(delivery);
        }
        instance.process().mailbox().retain(delivery);
        awaits = true;
        if (answer.isDone()) {
            answer.whenCompleteAsync((value, failure) -> answerAwaited(delivery, value, failure), Runnable::run);
            return;
        }
        ChildProcess waiting = instance.process();
        answer.whenCompleteAsync(
                (value, failure) -> waiting.order(() -> answerAwaited(delivery, value, failure)), Runnable::run);
    }

    private void answerAwaited(Delivery delivery, @Nullable Object value, @Nullable Throwable failure) {
        if (awaited.isEmpty() || !awaited.remove(delivery)) {
            return; // the child has stopped, and the caller was told
        }
        instance.process().mailbox().release(delivery);
        awaits = !awaited.isEmpty();
        if (failure == null) {
            succeed(delivery, value);
        } else {
            boolean wrapped = failure instanceof CompletionException && failure.getCause() != null;
            fail(delivery, wrapped ? Objects.requireNonNull(failure.getCause()) : failure);
        }
    }

    /** Whether the answer to a message is not complete yet. Can be called on any thread. */
    boolean awaitsAnswer() {
        return awaits;
    }

    boolean awaits(Delivery delivery) {
        return awaits && awaited.contains(delivery);
    }

    Duration ageOfOpenAnswers() {
        long now = services.time().nanos();
        return Duration.ofNanos(awaited.stream()
                .mapToLong(open -> now - open.arrivedAtNanos())
                .max()
                .orElse(0));
    }

    /** Whether other messages may be handled before an answer is complete. */
    boolean reentrant() {
        return traits.reentrant();
    }

    /** Fails all answers that are not complete, because the child stops. */
    void giveUpAnswers() {
        Termination ending = instance.termination();
        if (awaits && (ending != null ? !ending.isAnswered() : once != null && once.anyRuns())) {
            instance.takeBack();
        }
        Set<Delivery> lost = awaited;
        awaited = Set.of();
        awaits = false;
        for (Delivery delivery : lost) {
            instance.process().mailbox().release(delivery);
            delivery.reply(new Reply.Lost("the child stopped before its answer was complete"));
            delivery.ended(new CancellationException("the child stopped before its answer was complete"));
        }
    }

    private void succeed(Delivery delivery, @Nullable Object answer) {
        Reply reply;
        try {
            Payload payload = Payload.of(delivery.task() != null ? null : answer, services.codec());
            payload.check(services.limits(), name);
            reply = new Reply.Answer(payload);
        } catch (MessageTooLargeException e) {
            reply = Reply.TooLarge.of(e);
        } catch (InvalidMessageException e) {
            reply = new Reply.Invalid(Reply.Invalid.ANSWER + FailureText.messageOf(e));
        }
        reply(delivery, reply);
        delivery.ended(null);
    }

    private void reply(Delivery delivery, Reply reply) {
        Termination ending = instance.termination();
        if (ending == null || instance.isDurable()) {
            delivery.reply(reply); // DurableAnswers holds it, after its receipt is complete
        } else {
            ending.hold(delivery, reply);
        }
    }

    private void fail(Delivery delivery, Throwable failure) {
        boolean refused = isRefusal(failure);
        boolean crashed = !refused && isCrash(failure);
        if (crashed) {
            instance.requestEnd(failure);
        }
        instance.commits.ended(failure, delivery.task() == null);
        if (delivery.task() != null && !instance.crashed()) {
            logUnanswered(failure);
        }
        if (failure instanceof UncallableException) {
            delivery.reply(new Reply.Invalid(FailureText.messageOf(failure)));
        } else {
            Thrown thrown =
                    delivery.task() != null ? null : services.calls().writer().write(failure);
            reply(delivery, FailureText.reply(failure, crashed, refused, thrown));
        }
        delivery.ended(failure);
    }

    private boolean isRefusal(Throwable e) {
        ChildFactory factory = maker.factory();
        return e instanceof RuntimeException
                && factory != null
                && !instance.isDisposed()
                && factory.isRefusal(instance.child(), e);
    }

    boolean isCrash(Throwable e) {
        return (e instanceof RuntimeException
                        && !(e instanceof ChildReplyException
                                || e instanceof RetryLaterException
                                || e instanceof UncallableException
                                || instance.commits.cameAfterCommit(e)
                                || traits.isAnswer(e, answers, services.calls().answers())))
                || e instanceof Error;
    }
}
