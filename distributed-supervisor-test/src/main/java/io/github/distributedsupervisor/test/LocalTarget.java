package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.calls.Messenger;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Finds its child for each message, because a bean can keep a reference from one test, and from one tenant, to the next.
 *
 * @param tenant null unless it is the reference of a tenant's child to itself
 */
record LocalTarget(
        LocalNode node,
        String name,
        Duration timeout,
        boolean creates,
        @Nullable String tenant) implements ProbedTarget {

    private static final Duration STEP = Duration.ofMillis(10);

    @Override
    public Serving serving() {
        Map<String, String> context = context();
        return registeredFor(context) != null
                ? new Serving(node.presence.streams, node.presence::runAll)
                : lifeFor(context).channel.serving();
    }

    private @Nullable String registeredFor(Map<String, String> headers) {
        return node.presence.nameFor(addressFor(headers), headers);
    }

    private Map<String, String> context() {
        return node.scope().contextFor(name, tenant);
    }

    private TenantScope.Address addressFor(Map<String, String> headers) {
        return node.scope().addressOf(name, node.contexts().tenants().in(headers));
    }

    private ProbedLife lifeFor(Map<String, String> headers) {
        return node.threads
                .get(() -> receiver(headers)
                        .or(() -> node.children().ended(addressFor(headers).name()))) // which has its receipts
                .orElseThrow(() -> new ChildNotFoundException("there is no child '" + name
                        + "'. Each test begins without children from other tests or from the start of the application,"
                        + " and its context has the types "
                        + node.types().known()));
    }

    private void requireNoTransaction(Envelope.Kind kind, Object message) {
        CurrentChild.requireNoTransaction(name, false);
        node.callers.check(name, kind, null, () -> String.valueOf(((Object[]) message)[0]));
    }

    private Optional<ProbedLife> receiver(Map<String, String> headers) {
        TenantScope.Address child = addressFor(headers);
        return node.children()
                .find(child.name())
                .or(() -> Optional.ofNullable(creates ? node.types().onDemand(child.name()) : null)
                        .map(spec -> node.children().startOnDemand(node.scope().startedBy(null, child, spec))));
    }

    @Override
    public CompletableFuture<@Nullable Object> ask(
            Envelope.Kind kind, Object message, List<Class<?>> declared, Map<String, String> headers) {
        requireNoTransaction(kind, message);
        Map<String, String> all = new HashMap<>(headers);
        all.putAll(context());
        var unused = addressFor(all); // a node refuses at once too
        try {
            return node.threads.get(() -> {
                String registered = registeredFor(all);
                CompletableFuture<@Nullable Object> answer = registered == null
                        ? askChild(kind, message, declared, all)
                        : node.children()
                                .world
                                .answerOf(
                                        name,
                                        declared,
                                        replyTo -> node.presence.deliver(registered, kind, message, all, replyTo));
                if (answer.isDone()) {
                    return answer;
                }
                CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> answer.completeExceptionally(
                                new ChildCallTimeoutException("child '" + name + "' has not answered within " + timeout
                                        + ". If it waits for a timer, call TestSupervisor.advance")));
                return inContext(answer, all);
            });
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The callbacks of a late answer have the context of its caller, as on a node. */
    private CompletableFuture<@Nullable Object> inContext(
            CompletableFuture<@Nullable Object> late, Map<String, String> context) {
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        var unused = late.whenCompleteAsync(
                (value, failure) -> node.contexts().completeIn(context, () -> {
                    if (failure == null) {
                        answer.complete(value);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                }),
                Runnable::run);
        return answer;
    }

    private CompletableFuture<@Nullable Object> askChild(
            Envelope.Kind kind, Object message, List<Class<?>> declared, Map<String, String> headers) {
        ProbedLife life = lifeFor(headers);
        node.children().restores.beforeTurn(life);
        CompletableFuture<@Nullable Object> answer = life.channel.ask(kind, message, declared, headers);
        for (long left = timeout.dividedBy(STEP);
                left > 0 && !answer.isDone() && life.status() == ChildStatus.RESTARTING;
                left--) {
            node.children().pass(STEP);
        }
        return answer;
    }

    /** While the answer depends on another thread or a timer, the time of the children passes like the real one. */
    @Override
    public @Nullable Object call(Envelope.Kind kind, Object message, List<Class<?>> declared)
            throws ExecutionException {
        CurrentChild.requireNoTransaction(name, true);
        List<String> waiting = CurrentChild.waiting();
        if (waiting.stream().anyMatch(each -> LinkedNames.ancestorsOf(each).contains(name))) {
            throw Messenger.cycleOf(waiting, name);
        }
        if (node.threads.isInTurn()
                && registeredFor(context()) != null
                && CurrentChild.waiting().contains(name)) {
            throw new CallCycleException("'" + name + "' would wait for itself; use a cast for one of these calls");
        }
        if (node.threads.isInTurn()
                && node.children()
                        .find(addressFor(context()).name())
                        .filter(life -> life.thread.isRunning())
                        .isPresent()) {
            throw new CallCycleException(
                    "child '" + name + "' would wait for itself; use a cast for one of these calls. Without a"
                            + " cluster, that also happens when the caller is a subscriber of that child, or was called by it asynchronously");
        }
        CompletableFuture<@Nullable Object> answer = ask(kind, message, declared, Map.of());
        while (true) {
            try {
                return answer.get(STEP.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                node.threads.run(() -> node.children().pass(STEP));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new OutcomeUnknownException(
                        "interrupted while waiting for the answer of child '" + name + "'", e);
            }
        }
    }

    @Override
    public boolean tell(Envelope.Kind kind, Object message) {
        requireNoTransaction(kind, message);
        Map<String, String> context = context();
        return node.threads.get(() -> {
            String registered = registeredFor(context);
            if (registered != null) {
                node.threads.tell(() -> node.presence.deliver(registered, kind, message, context, reply -> {}));
                return true;
            }
            Optional<ProbedLife> found = receiver(context).filter(ProbedLife::takesMessages);
            found.ifPresent(node.children().restores::beforeTurn);
            found.ifPresent(life -> node.threads.tell(() -> life.channel.deliver(kind, message, context, reply -> {})));
            return found.isPresent();
        });
    }

    @Override
    public Exception failureOf(Reply reply, List<Class<?>> declared) {
        return node.children().world.failureOf(name, reply, declared);
    }

    @Override
    public ProbedTarget withTimeout(Duration other) {
        return new LocalTarget(node, name, other, creates, tenant);
    }

    @Override
    public ProbedTarget existing() {
        return new LocalTarget(node, name, timeout, false, tenant);
    }

    @Override
    public ProbedTarget boundTo(String owner) {
        return new LocalTarget(node, name, timeout, creates, owner);
    }
}
