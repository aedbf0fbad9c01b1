package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.Watch;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.WatchSource;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import io.github.distributedsupervisor.operations.RegistrationPage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The registrations and watches of a supervisor, as its application uses them. Runs user code, except where noted. */
public final class Presences implements WatchSource {

    /** Longer than any exchange with the other nodes. */
    public static final long ROUND_MILLIS = Exchange.PATIENCE_MILLIS + 1_000;

    private static final Logger LOG = LogText.logger(Presences.class);

    /** A bean gets many changes with one task. A child gets one, so that its calls come between them. */
    private static final int CHANGES_OF_BEAN = 256;

    private static final int LARGEST_PAGE = 1_000;

    private final Tracker tracker;
    private final Calls calls;
    private final CallerContexts contexts;
    private final PresenceNames names;
    private final Executor listeners;

    /** The threads end with the supervisor, so {@link #close} must answer these. */
    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /**
     * What runs the calls of registered objects.
     *
     * @param capacity how many messages may wait for each
     * @param space the memory for the messages of all
     */
    public record Calls(ProcessServices services, Invoker invoker, int capacity, SharedSpace space) {}

    /** The types of children. */
    public interface Types {

        /** Why a name is kept for a child, whether that exists or not; null if it is not. */
        @Nullable
        String whyOfChildren(String name);

        boolean isEntity(String type);
    }

    /** @param listeners calls the application, which may block */
    public Presences(Tracker tracker, Calls calls, Types types, Executor listeners) {
        this.tracker = tracker;
        this.calls = calls;
        this.contexts = calls.services().calls().contexts();
        this.names = new PresenceNames(contexts, types);
        this.listeners = listeners;
    }

    public Tracker tracker() {
        return tracker;
    }

    Calls calls() {
        return calls;
    }

    /**
     * Registers an object. If the future is cancelled, the registration ends.
     *
     * @param completer completes the future
     */
    public CompletableFuture<Registration> register(String name, Class<?> api, Object object, Executor completer) {
        ObjectMaker maker = new ObjectMaker(api, object);
        String tenant = names.tenant();
        String stored = names.toRegister(name, tenant);
        RegisteredObject registered = new RegisteredObject(this, name, stored, tenant, maker);
        CompletableFuture<Registration> result = new CompletableFuture<>();
        var unused = untilClosed(() -> tracker.register(stored, registered))
                .whenCompleteAsync(
                        (added, failure) -> {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                            } else if (!added) {
                                result.completeExceptionally(
                                        new NameTakenException(
                                                "'" + name + "' cannot be registered,"
                                                        + " because a child has that name. Choose another one, or terminate the child first"));
                            } else if (!result.complete(registered)) {
                                registered.close();
                            }
                        },
                        completer);
        return result;
    }

    @SuppressWarnings("CollectionUndefinedEquality") // by identity
    private <T extends @Nullable Object> CompletableFuture<T> untilClosed(Supplier<CompletableFuture<T>> request) {
        requireOpen();
        CompletableFuture<T> future = request.get();
        open.add(future);
        var unused = future.whenCompleteAsync((value, failure) -> open.remove(future), Runnable::run);
        if (closed) {
            future.completeExceptionally(closedException());
        }
        return future;
    }

    private void requireOpen() {
        if (closed) {
            throw closedException();
        }
    }

    private static SupervisorClosedException closedException() {
        return new SupervisorClosedException("the supervisor is closed");
    }

    void tellReplaced(String name, @Nullable String tenant, Runnable action) {
        listeners.execute(() -> {
            Runnable leave = () -> {};
            try {
                leave = (tenant == null ? contexts : contexts.ownedBy(tenant)).enterStep();
                action.run();
            } catch (Throwable e) {
                LOG.warn("the action for the replaced registration '{}' has failed", name, e);
            } finally {
                leave.run();
            }
        });
    }

    /** Completes if a child may start under a name, and fails otherwise. Runs no user code. */
    public CompletableFuture<@Nullable Void> requireUnregistered(String name) {
        if (!tracker.hasRegistrations() || tracker.registeredAs(name).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        // the news that it was closed may still be on its way
        return untilClosed(tracker::catchUp)
                .thenRunAsync(
                        () -> {
                            if (!tracker.registeredAs(name).isEmpty()) {
                                throw new NameTakenException(
                                        "child '" + EntityName.readable(name) + "' was not started,"
                                                + " because an object is registered under that name. Choose another one, or close"
                                                + " the registration first");
                            }
                        },
                        Runnable::run);
    }

    /** The stored name of a tenant's registration; null if it has none under this name. */
    public @Nullable String nameFor(String name, String tenant) {
        if (!tracker.hasRegistrations() || name.indexOf(':') < 1 || TenantNames.hasTenant(name)) {
            return null;
        }
        String text = contexts.tenants().findText(tenant);
        String stored = text == null ? null : NameParts.inScope(NameParts.scopeFor(text), name);
        return stored != null && tracker.memberOf(stored) != null ? stored : null;
    }

    /** Gives a message to the registered object with its name, or else to the children. Runs no user code. */
    public void deliver(Envelope envelope, Consumer<Reply> replyTo, BiConsumer<Envelope, Consumer<Reply>> children) {
        Tracker.Holder holder = tracker.holderOf(envelope.name());
        if (holder == null) {
            children.accept(envelope, replyTo);
        } else {
            holder.deliver(envelope, replyTo);
        }
    }

    public Watch watch(Wanted wanted, Consumer<? super PresenceChange> listener) {
        requireOpen();
        ListenerWatch watch = new ListenerWatch(wanted.text(), listener, listeners, contexts, () -> closed);
        publisherOf(wanted, CHANGES_OF_BEAN).subscribe(watch);
        return watch;
    }

    @Override
    public Flow.Publisher<Supplier<List<PresenceChange>>> changesOf(Wanted wanted) {
        return publisherOf(wanted, 1);
    }

    private ChangePublisher publisherOf(Wanted wanted, int mostEvents) {
        String tenant = names.tenant();
        Selection selection = names.select(wanted.text(), wanted.exact(), tenant);
        names.requireNoEntities(selection);
        List<String> known = wanted.known().stream().map(EntityName::stored).toList();
        String ifNone = wanted.exact() ? selection.shown(EntityName.stored(wanted.text())) : null;
        return new ChangePublisher(
                tracker,
                selection,
                () -> new WatchQueue(tracker.table, selection, known, ifNone),
                mostEvents,
                events -> events.stream()
                        .filter(event -> isShown(event, tenant, selection))
                        .map(Presences::describe)
                        .toList());
    }

    private boolean isShown(WatchQueue.Event event, @Nullable String tenant, Selection selection) {
        Claim claim = event.claim();
        return tenant == null
                || claim == null
                || claim.isRegistration()
                || names.shows(event.name(), claim, tenant, selection.exact());
    }

    private static PresenceChange describe(WatchQueue.Event event) {
        Claim claim = event.claim();
        return new PresenceChange(
                EntityName.readable(event.name()),
                claim == null ? null : claim.source().nodeName(),
                event.reason());
    }

    /** Lists the registrations that the current thread may see. */
    public RegistrationPage list(String prefix, @Nullable String after, int limit) {
        if (limit < 1 || limit > LARGEST_PAGE) {
            throw new IllegalArgumentException("the limit must be between 1 and " + LARGEST_PAGE + ", but is " + limit);
        }
        Selection seen = names.select(prefix, false, names.tenant());
        Selection selection = new Selection(seen.scope(), seen.own(), false, seen.text(), false);
        List<RegistrationPage.Entry> entries = new ArrayList<>();
        selection
                .namesIn(tracker.table, after == null ? "" : keyOf(after, selection))
                .flatMap(name -> Stream.ofNullable(tracker.table.winnerOf(name))
                        .filter(Claim::isRegistration)
                        .map(claim -> new RegistrationPage.Entry(
                                EntityName.readable(selection.shown(name)),
                                claim.source().nodeName(),
                                Instant.ofEpochMilli(claim.stamp() / Claim.STAMPS_PER_MILLI))))
                .limit(limit + 1L)
                .forEach(entries::add);
        return entries.size() > limit
                ? new RegistrationPage(
                        List.copyOf(entries.subList(0, limit)),
                        entries.get(limit - 1).name())
                : new RegistrationPage(List.copyOf(entries), null);
    }

    private static String keyOf(String shown, Selection selection) {
        String name = EntityName.stored(shown);
        return NameParts.key(
                selection.own() ? Objects.requireNonNull(selection.scope()) : NameParts.scopeOf(name),
                NameParts.textOf(name));
    }

    /** Ends the watches of beans, and then the registrations. Completes when the other nodes know. Idempotent. */
    public CompletableFuture<@Nullable Void> close() {
        boolean first = !closed;
        closed = true;
        open.forEach(future -> future.completeExceptionally(closedException()));
        return first ? tracker.close() : CompletableFuture.completedFuture(null);
    }
}
