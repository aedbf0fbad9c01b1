package io.github.distributedsupervisor.internal.calls;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.ApplicationThread;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Thrown;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.ElasticExecutor;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import io.github.distributedsupervisor.internal.turn.state.OnceCall;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends calls and casts, and converts the replies to answers and exceptions for the caller. */
public final class Messenger {

    public final Streams streams;
    private final Channels channels;
    private final MessageCodec codec;
    private final Time time;
    private final Executor callbacks;
    private final SizeLimits limits;
    private final @Nullable Observing observing;
    public final CallRules calls;
    private final TimeoutCauses causes;
    private final CallerTransactions transactions;
    public final DroppedCasts droppedCasts;
    private final UUID sender;
    private final boolean creates;
    private final Map<String, OnceMethod> onceMethods;

    /** The interface whose calls this view sends; null for plain messages. */
    private final @Nullable Class<?> api;

    private final TenantScope scope;

    /** The only tenant for which this view sends, also from a thread without one; null for that of each thread. */
    private final @Nullable String tenant;

    /** The bytes of the answers that wait for a thread to complete their futures. */
    private final AtomicLong answerBytes;

    /**
     * @param callbacks completes the futures of callers; must not drop tasks
     * @param observing calls the message observer; null without one
     */
    public Messenger(
            Channels channels,
            Streams streams,
            MessageCodec codec,
            SizeLimits limits,
            Time time,
            Executor callbacks,
            @Nullable Observing observing,
            CallRules calls,
            TimeoutCauses causes,
            CallerTransactions transactions,
            TenantScope scope) {
        this.scope = scope;
        this.tenant = null;
        this.causes = causes;
        this.transactions = transactions;
        this.droppedCasts = new DroppedCasts(time);
        this.calls = calls;
        this.observing = observing;
        this.channels = channels;
        this.streams = streams;
        this.codec = codec;
        this.limits = limits;
        this.time = time;
        this.callbacks = callbacks;
        this.answerBytes = new AtomicLong();
        this.sender = UUID.randomUUID();
        this.creates = true;
        this.onceMethods = Map.of();
        this.api = null;
    }

    private Messenger(Messenger base, boolean creates, @Nullable Class<?> api, @Nullable String tenant) {
        this.scope = base.scope;
        this.tenant = tenant;
        this.causes = base.causes;
        this.transactions = base.transactions;
        this.streams = base.streams;
        this.droppedCasts = base.droppedCasts;
        this.calls = base.calls;
        this.observing = base.observing;
        this.channels = base.channels;
        this.codec = base.codec;
        this.limits = base.limits;
        this.time = base.time;
        this.callbacks = base.callbacks;
        this.answerBytes = base.answerBytes;
        this.sender = base.sender;
        this.creates = creates;
        this.onceMethods = api == null ? Map.of() : OnceMethod.allOf(api);
        this.api = api;
    }

    /** A view of this messenger whose messages start no child of an on-demand type. */
    public Messenger toExisting() {
        return new Messenger(this, false, api, tenant);
    }

    /** A view of this messenger for the reference of a tenant's child to itself. */
    public Messenger forTenant(String owner) {
        return new Messenger(this, creates, api, owner);
    }

    /** Whether both views are bound to the same tenant, or to none. */
    public boolean hasTenantOf(Messenger other) {
        return Objects.equals(tenant, other.tenant);
    }

    public TenantScope scope() {
        return scope;
    }

    /** The child that a message of the current thread would reach. */
    public TenantScope.Address addressOf(String name) {
        return addressOf(name, contextFor(name));
    }

    private TenantScope.Address addressOf(String name, Map<String, String> context) {
        String caller = scope.tenants().in(context);
        TenantScope.Address child = scope.addressOf(name, caller);
        String registered =
                caller == null || child.owner() != null ? null : channels.whereabouts.registeredName(name, caller);
        return registered == null ? child : new TenantScope.Address(registered, null);
    }

    public boolean creates() {
        return creates;
    }

    /** A view of this messenger for the methods of an interface. */
    public Messenger forInterface(Class<?> type) {
        return new Messenger(this, creates, type, tenant);
    }

    /** Encodes a message, unless it is immutable. */
    public Payload payloadOf(Object message) {
        return Payload.of(message, codec);
    }

    /**
     * Encodes a method call. The array contains the signature, then the arguments. The caller must not use it again.
     */
    Payload payloadOfCall(@Nullable Object[] parts) {
        return Payload.ofCall(parts, codec);
    }

    /**
     * A message that gets an answer.
     *
     * @param declared the exceptions that the caller expects
     * @param context from {@link #contextFor}; applies where the sending thread has no values of its own
     */
    record Call(
            String name,
            Envelope.Kind kind,
            Payload message,
            Duration timeout,
            List<Class<?>> declared,
            Map<String, String> context) {}

    /** The context of the current thread, for a message that is sent later. */
    Map<String, String> contextFor(String name) {
        return scope.contextFor(name, tenant);
    }

    /** Sends a call and waits for the answer. */
    public @Nullable Object call(String name, Envelope.Kind kind, Payload message, Duration timeout) {
        try {
            return call(new Call(name, kind, message, timeout, List.of(), Map.of()));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new SupervisorException("call failed", e);
        }
    }

    /** Sends a call and waits for the answer. Throws no checked exceptions but the declared ones. */
    @Nullable
    Object call(Call call) throws Exception {
        String name = call.name();
        List<String> waiting = CurrentChild.waiting();
        if (!waiting.isEmpty()
                && addressOf(name, merged(call.context(), contextFor(name)))
                        .isAmong(LinkedNames.withAncestors(waiting))) {
            throw cycleOf(waiting, name);
        }
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        // decoding the answer runs user code, so it happens on this thread and not on the one that receives the answer
        CompletableFuture<Runnable> completion = new CompletableFuture<>();
        Pending.Blocks blocks = waiting.isEmpty() && channels.requests.isRequestThread()
                ? Pending.Blocks.REQUEST
                : Pending.Blocks.THREAD;
        send(call, blocks, waiting, answer, answer, (reply, step) -> completion.complete(step));
        Throwable failure;
        try {
            ElasticExecutor.await(completion).run();
            if (answer.isDone() && !answer.isCompletedExceptionally()) {
                return answer.getNow(null);
            }
            // answer.get() would replace a CompletionException with its cause
            failure =
                    answer.handleAsync((value, thrown) -> thrown, Runnable::run).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            OutcomeUnknownException unknown = new OutcomeUnknownException(
                    "interrupted while waiting for the answer of child '" + name + "'; the call may still be executed",
                    e);
            answer.completeExceptionally(unknown);
            throw unknown;
        } catch (ExecutionException e) {
            throw rethrowable(e.getCause());
        }
        if (failure != null) {
            throw rethrowable(failure);
        }
        return answer.getNow(null);
    }

    /** The exception for a call to a child that waits for its caller, or may do so. */
    public static CallCycleException cycleOf(List<String> waiting, String name) {
        String chain = Stream.concat(waiting.stream(), Stream.of(name))
                .map(EntityName::readable)
                .collect(Collectors.joining(" -> "));
        boolean isParent =
                waiting.stream().anyMatch(each -> LinkedNames.ancestorsOf(each).contains(name));
        return new CallCycleException(
                isParent
                        ? "a linked child must not wait for its parent, which waits for its start and its stop: "
                                + chain + "; use a cast, or a method that returns a future"
                        : "child '" + name + "' would wait for itself: " + chain
                                + "; use cast or callAsync for one of these calls");
    }

    private static Exception rethrowable(@Nullable Throwable failure) {
        if (failure instanceof SupervisorException known) {
            known.setStackTrace(new Throwable().getStackTrace()); // the stack trace of the caller is more useful
            return known;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        return failure instanceof Exception known ? known : new SupervisorException("call failed", failure);
    }

    /** Sends a call without waiting for the answer. */
    public CompletableFuture<@Nullable Object> callAsync(
            String name, Envelope.Kind kind, Payload message, Duration timeout) {
        return callAsync(new Call(name, kind, message, timeout, List.of(), Map.of()), null);
    }

    /** @param end the call is observed until this completes; null for its answer */
    CompletableFuture<@Nullable Object> callAsync(Call call, @Nullable CompletableFuture<?> end) {
        if (answerBytes.get() > channels.capacity().space().limit()) {
            throw new MailboxFullException("nothing was sent to child '" + call.name()
                    + "': the answers to earlier asynchronous calls wait for"
                    + " their callbacks and fill distributed-supervisor.mailbox.max-memory. Give callbacks that block"
                    + " their own executor, for example with thenApplyAsync");
        }
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        send(call, Pending.Blocks.NOBODY, List.of(), answer, end == null ? answer : end, this::callBack);
        return answer;
    }

    private void callBack(@Nullable Reply reply, Runnable completion) {
        Thrown thrown = reply instanceof Reply.Failed failed ? failed.thrown() : null;
        long bytes = (reply instanceof Reply.Answer answered ? answered.payload() : Payload.NULL).size()
                + (thrown == null ? 0 : thrown.size());
        answerBytes.addAndGet(bytes);
        callbacks.execute(() -> {
            answerBytes.addAndGet(-bytes);
            completion.run();
        });
    }

    private void send(
            Call call,
            Pending.Blocks blocks,
            List<String> callers,
            CompletableFuture<@Nullable Object> answer,
            CompletableFuture<?> observed,
            BiConsumer<@Nullable Reply, Runnable> completer) {
        Map<String, String> context = merged(call.context(), contextFor(call.name()));
        TenantScope.Address address = addressOf(call.name(), context);
        String name = address.name();
        Payload sent = prepared(name, call.message());
        channels.requests.beforeCall();
        RepeatableCall repeatable = repeatableOf(call, context);
        MessageObserver.Sending sending = observe(name, call.kind(), sent);
        // the observer gets every exception of a child as text, whatever the caller gets
        AtomicReference<@Nullable RuntimeException> asText = new AtomicReference<>();
        if (sending != null) {
            observed.whenCompleteAsync(
                    (value, failure) -> sending.ended(asText.get() != null ? asText.get() : failure), Runnable::run);
        }
        List<String> waiting = callers.isEmpty() ? CurrentChild.waiting() : callers;
        Pending pending = new Pending(
                repeatable == null ? call.kind() : Envelope.Kind.INVOKE_ONCE,
                sent,
                callers,
                time.nanos() + call.timeout().toNanos(),
                merged(headersOf(sending), context),
                (reply, failure) -> completer.accept(reply, () -> {
                    if (sending != null && reply instanceof Reply.Failed) {
                        asText.set(failureOf(name, reply));
                    }
                    Runnable completion = () -> complete(call, address, repeatable, answer, reply, failure, waiting);
                    if (blocks == Pending.Blocks.NOBODY) { // a callback that is added too late has this context too
                        calls.contexts().completeFor(context, completion);
                    } else {
                        completion.run();
                    }
                }));
        pending.repeatable = repeatable;
        pending.blocks = blocks;
        send(address, pending, sending);
    }

    private @Nullable RepeatableCall repeatableOf(Call call, Map<String, String> context) {
        OnceMethod method = onceMethods.isEmpty() || call.kind() != Envelope.Kind.INVOKE
                ? null
                : onceMethods.get(call.message().signature());
        return method == null ? null : new RepeatableCall(method, sender, context);
    }

    public static Map<String, String> merged(Map<String, String> first, Map<String, String> overriding) {
        if (first.isEmpty() || overriding.isEmpty()) {
            return first.isEmpty() ? overriding : first;
        }
        Map<String, String> all = new HashMap<>(first);
        all.putAll(overriding);
        return all;
    }

    /**
     * Encodes a message for a child on another node. This calls the application's codec, so it happens on the thread of
     * the caller, and not on the one that finds the child later.
     */
    private Payload prepared(String name, Payload payload) {
        Payload prepared = channels.whereabouts.isHere(name) ? payload : payload.encoded(codec);
        return prepared.checked(limits, "a message", name, codec);
    }

    private MessageObserver.@Nullable Sending observe(String name, Envelope.Kind kind, Payload payload) {
        return observing == null ? null : observing.sending(name, kind, payload);
    }

    private static Map<String, String> headersOf(MessageObserver.@Nullable Sending sending) {
        return sending == null ? Map.of() : sending.headers();
    }

    private void send(TenantScope.Address address, Pending pending, MessageObserver.@Nullable Sending sending) {
        String name = address.name();
        try {
            CurrentChild.requireNoTransaction(name, !pending.callers.isEmpty());
            transactions.check(name, pending.kind, api, pending.payload::signature);
            channels.whereabouts.requireAccess(name);
            if (ApplicationThread.isCurrent()) {
                channels.whereabouts.countTraffic();
            }
            pending.creates = creates;
            pending.owner = address.owner();
            channels.send(name, pending);
        } catch (RuntimeException e) {
            RuntimeException failure = e instanceof HazelcastInstanceNotActiveException
                    ? new NodeUnavailableException(
                            "the Hazelcast member of this process has ended; restart the process")
                    : e;
            if (sending != null) {
                sending.ended(failure);
            }
            throw failure;
        }
    }

    private void complete(
            Call call,
            TenantScope.Address address,
            @Nullable RepeatableCall repeatable,
            CompletableFuture<@Nullable Object> answer,
            @Nullable Reply given,
            @Nullable RuntimeException failure,
            List<String> waiting) {
        try {
            Reply kept = repeatable == null || !repeatable.foundNoChild ? null : lastReply(call, address, repeatable);
            Reply reply = kept != null ? kept : given;
            if (reply instanceof Reply.Answer answered) {
                answer.complete(answered.payload().value(codec));
                return;
            }
            RuntimeException unanswered =
                    reply instanceof Reply.Lost ? failureOf(call.name(), reply) : reply == null ? failure : null;
            Exception thrown = unanswered != null
                    ? causes.explain(unanswered, address.name(), waiting)
                    : failureOf(call.name(), reply, call.declared());
            answer.completeExceptionally(repeatable == null ? thrown : repeatable.explain(thrown, reply, call.name()));
        } catch (Throwable e) {
            answer.completeExceptionally(e);
        }
    }

    /** The reply that the child has given before it ended; null when there is none. Runs user code, and blocks. */
    private @Nullable Reply lastReply(Call call, TenantScope.Address address, RepeatableCall repeatable)
            throws Exception {
        OnceCall once = repeatable.identify(call.message(), calls, codec);
        try {
            return once.replyAfterEnd(
                    repeatable.remains,
                    channels.whereabouts.receipts(),
                    address.name(),
                    address.plain(),
                    time.receiptMillis());
        } catch (ChildUnavailableException e) {
            throw repeatable.explain(e, null, call.name());
        }
    }

    Exception failureOf(String name, @Nullable Reply reply, List<Class<?>> declared) {
        return reply instanceof Reply.Failed failed
                ? calls.reader().read(name, failed, declared)
                : failureOf(name, reply);
    }

    /** The exception for a reply that is not an answer. */
    public static RuntimeException failureOf(String name, @Nullable Reply reply) {
        if (reply instanceof Reply.Failed failed) {
            return new ChildInvocationException(
                    name, failed.type(), failed.message(), failed.stack(), failed.crashed());
        }
        if (reply instanceof Reply.Invalid invalid) {
            return new InvalidMessageException("child '" + name + "': " + invalid.message(), null);
        }
        if (reply instanceof Reply.TooLarge tooLarge) {
            return new MessageTooLargeException("the answer", name, tooLarge.size(), tooLarge.limit());
        }
        if (reply instanceof Reply.Lost lost && lost.isUndone()) {
            return new RetryLaterException(lost.why());
        }
        if (reply instanceof Reply.Lost lost) {
            return new OutcomeUnknownException(
                    "the answer of child '" + name + "' is lost; it may or may not have handled the message: "
                            + lost.cause(),
                    null);
        }
        return new SupervisorException("unexpected reply of child '" + name + "': " + reply);
    }

    /** Sends a message that has no answer. The message is dropped when there is no such child. */
    public void tell(String given, Envelope.Kind kind, Payload message) {
        Map<String, String> context = contextFor(given);
        TenantScope.Address address = addressOf(given, context);
        String name = address.name();
        Payload sent = prepared(name, message);
        MessageObserver.Sending sending = observe(name, kind, sent);
        long deadline = time.nanos() + Pending.CAST_NANOS;
        Map<String, String> headers = merged(headersOf(sending), context);
        Pending pending = new Pending(kind, sent, List.of(), deadline, headers, (reply, failure) -> {
            boolean accepted = reply instanceof Reply.Accepted;
            if (!accepted) {
                droppedCasts.add(name, reply, failure);
            }
            if (sending != null) {
                Throwable thrown = accepted ? null : failure != null ? failure : failureOf(name, reply);
                callbacks.execute(() -> sending.ended(thrown));
            }
        });
        pending.lasting = true;
        send(address, pending, sending);
    }
}
