package io.github.distributedsupervisor.internal.linked;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.OnCrash;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.TenantRef;
import io.github.distributedsupervisor.internal.presence.WorkerEvents;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.ElasticExecutor;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.rules.RestartDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Starts, restarts and stops the linked children of one instance. Its steps run one at a time, on the threads that cause them. */
final class LinkedGroup implements LinkedChildren {

    private static final Logger LOG = LogText.logger(LinkedGroup.class);

    /** For each child that still runs when the time of its parent is over. */
    private static final Shutdown HURRIED = Shutdown.timeout(Duration.ofMillis(500));

    final LinkParts parts;
    final Parent parent;
    private final Time time;

    /** In the order of their first starts. */
    private final List<Link> links = new CopyOnWriteArrayList<>();

    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final AtomicInteger openSteps = new AtomicInteger();
    private final CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();

    /** Completes when the threads have returned that ignored their interruption. */
    private volatile CompletableFuture<?> abandoned = CompletableFuture.completedFuture(null);

    /** Why the parent stops; null while it does not. */
    private @Nullable StopReason closing;

    private boolean hurried;

    /** The children whose stops have been ordered. It is one at a time, until the time of the parent is over. */
    private final Set<Link> stopping = new HashSet<>();

    /** How a process has ended by itself, or has failed to start. */
    record End(
            StopReason reason,
            @Nullable Throwable thrown,
            @Nullable ChildFailure failure,
            long bytes) {}

    LinkedGroup(LinkParts parts, Parent parent) {
        this.parts = parts;
        this.parent = parent;
        this.time = parent.services().time();
    }

    // ---- what the parent asks for

    @Override
    public ChildRef start(ChildSpec spec, OnCrash onCrash) {
        String plain = LinkedNames.of(parent.name(), spec.name().orElse(spec.type()));
        CurrentChild.requireNoTransaction(plain, true);
        String name = withTenant(plain);
        if (find(name) != null) {
            throw new ChildAlreadyStartedException(refOf(plain));
        }
        Link link = new Link(this, name, spec, onCrash, LinkedMaker.of(spec, name, parts.types()));
        // it has its name first, so that it can send itself messages in onStart
        CompletableFuture<Boolean> named = parts.tracker().register(name, link);
        try {
            if (!await(link, "start", named)) {
                throw new NameTakenException("a child with a record has the name '" + EntityName.readable(name)
                        + "' of a linked child. Terminate that child");
            }
            step(() -> links.add(link));
            await(link, "start", link.firstStart);
        } catch (RuntimeException e) {
            step(() -> endForGood(link, StopReason.TERMINATED));
            var unused = named.thenRunAsync(() -> unregister(link, StopReason.CRASHED), Runnable::run);
            throw e;
        }
        return refOf(plain);
    }

    private String withTenant(String plain) {
        String tenant = parent.tenant();
        String name = tenant == null
                ? plain
                : TenantNames.of(parent.contexts().tenants().textOf(tenant), plain);
        if (TenantNames.isShortened(name)) {
            throw new InvalidNameException("the name of the linked child '" + EntityName.readable(plain)
                    + "' is too long together with its tenant. Give it or its parent a shorter name");
        }
        return name;
    }

    private ChildRef refOf(String plain) {
        ChildRef ref = parent.services().refs().apply(plain).existing();
        String tenant = parent.tenant();
        return tenant != null && ref instanceof TenantRef ofTenant ? ofTenant.boundTo(tenant) : ref;
    }

    private @Nullable Link find(String name) {
        return links.stream().filter(link -> link.name.equals(name)).findAny().orElse(null);
    }

    @Override
    public boolean stop(ChildRef child) {
        CurrentChild.requireNoTransaction(child.name(), true);
        Link link = LinkedNames.isLinked(child.name()) ? find(withTenant(child.name())) : null;
        if (link != null) {
            step(() -> endForGood(link, StopReason.TERMINATED));
            await(link, "stop", link.removed);
        }
        return link != null;
    }

    private <T extends @Nullable Object> T await(Link link, String what, CompletableFuture<T> future) {
        String child = "the linked child '" + EntityName.readable(link.name) + "'";
        Duration timeout = parts.settings().startTimeout();
        try {
            return ElasticExecutor.await(parent.services().timer().limit(future.copy(), timeout.toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SupervisorException("interrupted while waiting for the " + what + " of " + child, e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SupervisorException known) {
                known.fillInStackTrace();
                throw known;
            }
            throw new ChildUnavailableException(child + " did not " + what + " within " + timeout
                    + ", and is being stopped. Make it faster, or raise distributed-supervisor.start-timeout");
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> stopAll(StopReason reason) {
        step(() -> closing = Objects.requireNonNullElse(closing, reason));
        return stopped;
    }

    @Override
    public void hurry() {
        step(() -> {
            if (closing == null) {
                processes().forEach(RunningChild::hurry);
            } else if (!hurried) {
                hurried = true;
                processes().forEach(RunningChild::hurry);
                stopping.clear(); // they get a new order, with less time
            }
        });
    }

    @Override
    public void wake() {
        processes().forEach(process -> {
            process.continueAs(parent.incarnation().getAsLong());
            process.wake();
        });
    }

    @Override
    public boolean isActive() {
        return processes().anyMatch(process -> process.hasTimers() || process.delaysStop())
                || links.stream().anyMatch(link -> link.mailbox.size() > 0);
    }

    private Stream<RunningChild> processes() {
        return links.stream().flatMap(link -> Stream.ofNullable(link.process));
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return stopped.thenComposeAsync(all -> abandoned.thenApplyAsync(idle -> null, Runnable::run), Runnable::run);
    }

    // ---- what the children report

    void started(Link link, RunningChild process) {
        step(() -> {
            if (process.equals(link.process) && link.mustStop == null) {
                link.openedMillis = time.millis();
                process.open();
                StartReason reason = link.firstStart.isDone() ? StartReason.RESTART : StartReason.FIRST;
                link.tell(0, (listener, id) -> listener.childStarted(id, link.spec.type(), reason));
                link.firstStart.complete(null);
            }
        });
    }

    void abandoned(Link link, RunningChild process) {
        step(() -> awaitThread(link, process));
    }

    /** While that thread runs, the child does not start again, and its parent stays on this node. */
    private void awaitThread(Link link, RunningChild process) {
        CompletableFuture<?> idle = process.whenIdle();
        abandoned = abandoned.isDone() ? idle : CompletableFuture.allOf(abandoned, idle);
        link.pauses++;
        var unused = idle.thenRunAsync(() -> step(() -> link.pauses--), Runnable::run);
    }

    void ended(Link link, RunningChild process, End end) {
        step(() -> {
            if (!process.equals(link.process) || stopping.contains(link)) {
                return; // the stop does the rest
            }
            long ranMillis = link.openedMillis == null ? 0 : time.millis() - link.openedMillis;
            hasStopped(link, end.reason(), end.thrown(), end.bytes());
            if (!link.firstStart.isDone()) {
                remove(link, end.reason()); // first, because the parent may try again at once
                link.firstStart.completeExceptionally(notStarted(link, end));
            } else if (link.end == null && RestartDelay.isRestarted(link.spec.restart(), end.reason())) {
                restart(link, end, ranMillis);
            } else {
                endForGood(link, end.reason());
            }
        });
    }

    private static SupervisorException notStarted(Link link, End end) {
        String child = "the linked child '" + EntityName.readable(link.name) + "'";
        ChildFailure failure = Objects.requireNonNull(end.failure());
        if (end.thrown() instanceof ChildDeclinedException) {
            return new ChildDeclinedException(child + " declined to start: " + failure.message());
        }
        SupervisorException notStarted = new ChildStartException(
                child + " did not start, and nothing remains of it: " + failure.summary(), failure);
        notStarted.addSuppressed(end.thrown());
        return notStarted;
    }

    private void restart(Link crashed, End end, long ranMillis) {
        Settings settings = parts.settings();
        RestartBackOff backOff = crashed.spec
                .backOff()
                .orElse(Objects.requireNonNullElse(settings.restartBackOff(), RestartBackOff.DEFAULT));
        RestartIntensity limit = crashed.spec.intensity().orElse(settings.restartIntensity());
        int failures = RestartDelay.failuresAfter(backOff, crashed.history.failures(), ranMillis);
        crashed.history = crashed.history.restarted(
                failures, null, Objects.requireNonNullElse(limit, RestartIntensity.DEFAULT), time.epochMillis());
        if (limit != null && crashed.history.exceeds(limit)) {
            endForGood(crashed, StopReason.CRASHED);
            crashParent(new SupervisorException(
                    "its linked child '" + EntityName.readable(crashed.name) + "' needs more than "
                            + limit.maxRestarts() + " restarts within " + limit.within(),
                    end.thrown()));
            return;
        }
        List<Link> together = restartingWith(crashed);
        for (int i = 0; i < together.size(); i++) {
            Link link = together.get(i);
            link.after = together.subList(0, i);
            if (link.spec.restart() == Restart.TEMPORARY) {
                endForGood(link, StopReason.TERMINATED);
            } else if (link.process != null && link.mustStop == null) {
                link.mustStop = StopReason.HANDOFF;
            }
        }
        long delay = RestartDelay.millis(backOff, crashed.name, failures);
        if (delay > 0) {
            together.forEach(link -> link.pauses++);
            parent.services().timer().after(delay, () -> step(() -> together.forEach(link -> link.pauses--)));
        }
    }

    /** Leaves out a child whose first start is under way. */
    private List<Link> restartingWith(Link crashed) {
        Stream<Link> chosen = switch (crashed.onCrash) {
            case RESTART_ONE -> Stream.of(crashed);
            case RESTART_REST -> links.stream().dropWhile(link -> !link.equals(crashed));
            case RESTART_ALL -> links.stream();
        };
        return chosen.filter(link -> link.firstStart.isDone()).toList();
    }

    void crashParent(Throwable failure) {
        step(() -> {
            if (closing == null) {
                parent.crash().accept(failure);
            }
        });
    }

    // ---- the steps

    /** Runs a change and what follows from it, now or behind the step that another thread is running. */
    private void step(Runnable change) {
        steps.add(change);
        if (openSteps.getAndIncrement() > 0) {
            return;
        }
        do {
            try {
                steps.remove().run();
                advance();
            } catch (Throwable e) {
                FatalError.survived(LOG, "supervising linked children", e);
            }
        } while (openSteps.decrementAndGet() > 0);
        parts.afterOrders().run();
    }

    private void advance() {
        List<Link> due = new ArrayList<>();
        for (Link link : links) {
            if (closing != null) {
                endForGood(link, closing);
            }
            if (link.end != null && link.process == null) {
                remove(link, link.end);
            } else if (link.mustStop != null) {
                due.add(0, link);
            }
        }
        if (!due.isEmpty()) {
            for (Link link : due) {
                if ((hurried || stopping.isEmpty()) && stopping.add(link)) {
                    orderStop(link);
                }
            }
        } else if (closing != null) {
            stopped.complete(null);
        } else {
            links.stream().filter(Link::mayStart).forEach(Link::start);
        }
    }

    private static void endForGood(Link link, StopReason reason) {
        if (link.end == null) {
            link.end = reason;
            link.mustStop = link.process == null ? null : reason;
        }
    }

    private void orderStop(Link link) {
        RunningChild process = Objects.requireNonNull(link.process);
        StopReason reason = Objects.requireNonNull(link.mustStop);
        if (link.end != null) {
            link.mailbox.seal(null);
        }
        var unused = process.stop(reason, false, hurried ? HURRIED : link.spec.shutdown(), null)
                .thenAcceptAsync(result -> step(() -> afterStop(link, process, reason, result)), Runnable::run);
    }

    private void afterStop(Link link, RunningChild process, StopReason reason, RunningChild.Stopped result) {
        if (!process.equals(link.process)) {
            return; // it had two orders
        }
        stopping.remove(link);
        hasStopped(link, reason, null, 0);
        StopReason ownEnd = process.ownEnd();
        if (ownEnd != null && !RestartDelay.isRestarted(link.spec.restart(), ownEnd)) {
            endForGood(link, ownEnd);
        }
        if (result.end() == RunningChild.Stopped.End.ABANDONED) {
            link.reportAbandoned();
            awaitThread(link, process);
        }
    }

    private static void hasStopped(Link link, StopReason reason, @Nullable Throwable thrown, long bytes) {
        if (link.openedMillis != null || thrown != null) {
            link.tell(bytes, (listener, id) -> listener.childStopped(id, link.spec.type(), reason, thrown));
        }
        link.process = null;
        link.openedMillis = null;
        link.mustStop = null;
    }

    private void remove(Link link, StopReason reason) {
        link.end = reason;
        links.remove(link);
        unregister(link, reason);
        link.removed.complete(null);
        if (closing != null) {
            link.firstStart.completeExceptionally(new ChildStartException(
                    "the linked child '" + EntityName.readable(link.name) + "' did not start, because its parent stops",
                    null));
        }
    }

    private void unregister(Link link, StopReason reason) {
        parts.tracker().unregister(link.name, link, WorkerEvents.reasonOf(reason));
        link.mailbox.seal(null);
    }
}
