package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.ChildContext.Timer;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Consumption;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.OnCrash;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.Watch;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.exception.TooManyRemindersException;
import io.github.distributedsupervisor.internal.bridge.CurrentRun;
import io.github.distributedsupervisor.internal.bridge.JobContext;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.bridge.Numbered;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfChild;
import io.github.distributedsupervisor.internal.bridge.TenantRef;
import io.github.distributedsupervisor.internal.bridge.WatchSource;
import io.github.distributedsupervisor.internal.records.Recurrence;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.topics.NamedTopic;
import io.github.distributedsupervisor.internal.turn.Turns;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.state.EntityOwner;
import io.github.distributedsupervisor.internal.turn.state.Reminders;
import io.github.distributedsupervisor.internal.turn.work.BackgroundWork;
import io.github.distributedsupervisor.internal.turn.work.ChildTimers;
import io.github.distributedsupervisor.internal.turn.work.Consuming;
import io.github.distributedsupervisor.internal.turn.work.MessageTurn;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The {@link ChildContext} of a child process. */
final class ProcessContext implements ChildContext, JobContext {

    /** Limits the size of a record, which contains all reminders of its child. */
    private static final int MOST_REMINDERS = 10_000;

    private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);
    private static final Instant EARLIEST = Instant.parse("0001-01-01T00:00:00Z");

    /** From this delay on, an entity must use a reminder instead of a timer. */
    private static final Duration LONG_TIMER = Duration.ofSeconds(10);

    private final InstanceParts parts;
    private final ProcessServices services;
    private final ChildTimers timers;
    private final Reminders reminders;
    private final Turns turns;
    private final BackgroundWork background;
    private final Waits waits;
    private final EntityOwner owner;
    private final Links links;

    /** Whether the instance has taken its last turn. On the child's thread. */
    private boolean stopping;

    private @Nullable MessageTurn received;

    /** The reminders that the constructor and {@code onStart} have set so far; null after them. On the child's thread. */
    private @Nullable Set<String> setInStart = new HashSet<>();

    /** What {@code onStart} has found of the reminders whose schedule it has changed, because it may do so twice. */
    private final Map<String, Found> foundInStart = new HashMap<>();

    private record Found(Recurrence recurrence, long due) {}

    ProcessContext(
            InstanceParts parts,
            ChildTimers timers,
            Reminders reminders,
            Turns turns,
            BackgroundWork background,
            Waits waits,
            EntityOwner owner,
            Links links) {
        this.links = links;
        this.owner = owner;
        this.parts = parts;
        this.services = parts.services();
        this.timers = timers;
        this.reminders = reminders;
        this.turns = turns;
        this.background = background;
        this.waits = waits;
    }

    /** Calls the child's {@code onStart} with this context. */
    void callOnStart() throws Exception {
        try {
            parts.child().get().onStart(this);
        } finally {
            setInStart = null;
            foundInStart.clear();
        }
    }

    /** No commit follows, so what {@code onStop} does to the reminders is saved at once. */
    void afterLastTurn() {
        stopping = true;
    }

    void receives(@Nullable MessageTurn delivery) {
        received = delivery;
    }

    @Override
    public String messageId() {
        requireOwnThread("messageId");
        if (received == null) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name()) + "' is not handling a durable message");
        }
        return received.key();
    }

    @Override
    public int attempt() {
        return currentAttempt("attempt").number();
    }

    @Override
    public boolean isLastAttempt() {
        return currentAttempt("isLastAttempt").isLast();
    }

    private Numbered currentAttempt(String method) {
        requireOwnThread(method);
        Numbered current = received != null ? received.attempt() : CurrentRun.attempt();
        if (current == null) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name()) + "' has no attempt, because it is not handling a"
                            + " durable message, a reminder or a scheduled run");
        }
        return current;
    }

    @Override
    public long failedOverAt() {
        return parts.owner().failedOverAt(parts.name());
    }

    @Override
    public String name() {
        return owner.name();
    }

    @Override
    public String nameWithTenant() {
        return owner.nameWithTenant();
    }

    @Override
    public long incarnation() {
        return parts.link().incarnation();
    }

    @Override
    public ChildRef self() {
        ChildRef self = services.refs().apply(name()).existing();
        String tenant = owner.tenant();
        return tenant != null && self instanceof TenantRef ref ? ref.boundTo(tenant) : self;
    }

    @Override
    public SupervisorNode node() {
        return services.node().get();
    }

    @Override
    public DistributedSupervisor supervisor() {
        DistributedSupervisor ofNode = services.supervisor().get();
        return parts.child().isDurable() ? SupervisorOfChild.of(ofNode, parts.name()) : ofNode;
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(services.time().epochMillis());
    }

    @Override
    public Timer schedule(Duration delay, Runnable action) {
        requireShort(delay);
        return timers.once(notNegative(delay), action);
    }

    @Override
    public Timer scheduleAtFixedRate(Duration initialDelay, Duration period, Runnable action) {
        if (!parts.thread().isCurrent() || setInStart == null) { // each instance sets the timers of onStart again
            requireShort(initialDelay);
            requireShort(period);
        }
        return timers.repeatedly(notNegative(initialDelay), Settings.positive("period", period), action);
    }

    private void requireShort(Duration time) {
        if (time.compareTo(LONG_TIMER) >= 0 && parts.child().traits().entity()) {
            throw new IllegalArgumentException(
                    "entity '" + EntityName.readable(name()) + "' cannot set a timer of " + time
                            + ", because a timer is not saved: a deployment, a move or a rollback ends it. For "
                            + LONG_TIMER.toSeconds() + " seconds or more, call remind instead of schedule");
        }
    }

    @Override
    public void remind(String name, Duration delay) {
        remind(name, now().plusMillis(TimeUnit.MILLISECONDS.convert(notNegative(delay))));
    }

    @Override
    public void remind(String name, Instant due) {
        if (!keepsPending(name, requireRoom(name))) {
            plan(name, millisOf(due), due.equals(Due.PUT_OFF) ? reminders.recurrenceOf(name) : null);
        }
    }

    @Override
    public void remind(String name, Schedule schedule) {
        requireOwnThread("remind");
        Long pending = requireRoom(name);
        Recurrence before = reminders.recurrenceOf(name);
        Recurrence recurrence = Recurrence.of(name, schedule, setInStart != null);
        if (keepsPending(name, pending)) {
            if (before != null && before.ofStart() && !before.equals(recurrence)) {
                reschedule(before, Objects.requireNonNull(pending), recurrence, schedule);
            }
            return;
        }
        if (pending != null && recurrence.hasScheduleOf(before)) {
            if (!recurrence.equals(before)) { // a method has chosen what onStart had set
                change(name, Map.of(), recurrence);
            }
            return;
        }
        plan(name, firstOf(name, schedule, now()), recurrence);
    }

    /** Gives a reminder of an earlier start the schedule of this one. A run that stays keeps its attempts. */
    private void reschedule(Recurrence before, long pending, Recurrence after, Schedule schedule) {
        String name = after.reminder();
        Found found = foundInStart.computeIfAbsent(name, same -> new Found(before, pending));
        Instant now = now();
        long first = firstOf(name, schedule, now);
        long due = after.dueAfter(found.recurrence(), found.due(), first, now.toEpochMilli());
        change(name, due == pending ? Map.of() : Collections.singletonMap(name, due), after);
    }

    private static long firstOf(String reminder, Schedule schedule, Instant now) {
        return schedule.next(now, now)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the schedule '" + schedule + "' of the reminder '" + reminder + "' has no further time"))
                .toEpochMilli();
    }

    /** Returns when the reminder is due so far; null for a new one. */
    private @Nullable Long requireRoom(String reminder) {
        if (LinkedNames.isLinked(parts.name())) {
            throw new IllegalStateException("the linked child '" + EntityName.readable(name())
                    + "' has no record, so it cannot have the reminder or schedule '" + reminder
                    + "'. Use a timer, or let its parent have the reminder");
        }
        Long pending = reminders.dueOf(Schedule.checkName(reminder));
        if (pending == null && reminders.count() >= MOST_REMINDERS) {
            throw new TooManyRemindersException(name(), reminders.count(), MOST_REMINDERS);
        }
        return pending;
    }

    /** Whether {@code onStart} leaves an earlier instance's reminder alone, which each start would otherwise move. */
    private boolean keepsPending(String reminder, @Nullable Long pending) {
        if (!parts.thread().isCurrent() || setInStart == null) {
            return false;
        }
        if (pending == null || setInStart.contains(reminder)) {
            setInStart.add(reminder);
            return false;
        }
        return true;
    }

    @Override
    public boolean cancelReminder(String name) {
        boolean present = reminders.dueOf(name) != null;
        if (present || reminders.recurrenceOf(name) != null) { // a stored schedule can lack its reminder
            plan(name, null, null);
        }
        return present;
    }

    @Override
    public Map<String, Instant> reminders() {
        Map<String, Instant> sorted = new TreeMap<>();
        reminders.all().forEach((name, due) -> sorted.put(name, Instant.ofEpochMilli(due)));
        return Collections.unmodifiableMap(sorted);
    }

    @Override
    public <T> Consumption consume(
            Flow.Publisher<T> source, Consumer<? super T> onNext, Consumer<Throwable> onError, Runnable onComplete) {
        requireOwnThread("consume");
        return Consuming.begin(background, source, new Consuming.Handlers<>(onNext, onError, onComplete));
    }

    @Override
    public <T> Consumption consume(
            CompletionStage<T> source, Consumer<? super T> onResult, Consumer<Throwable> onError) {
        return consume(Consuming.publisherOf(source), onResult, onError, () -> {});
    }

    @Override
    public Watch watch(String name, Consumer<? super PresenceChange> listener) {
        return watch(WatchSource.Wanted.name(name), listener);
    }

    @Override
    public Watch watchPrefix(String prefix, Collection<String> known, Consumer<? super PresenceChange> listener) {
        return watch(WatchSource.Wanted.prefix(prefix, known), listener);
    }

    private Watch watch(WatchSource.Wanted wanted, Consumer<? super PresenceChange> listener) {
        Objects.requireNonNull(listener, "listener");
        requireOwnThread("watch");
        if (setInStart == null && parts.child().traits().entity()) {
            throw new IllegalStateException(
                    "entity '" + EntityName.readable(name()) + "' can begin a watch only in onStart, because a watch is"
                            + " not saved: a deployment, a move or a rollback ends it");
        }
        Consumption changes = consume(
                ((WatchSource) services.supervisor().get()).changesOf(wanted),
                some -> some.get().forEach(listener),
                never -> {},
                () -> {});
        return changes::cancel;
    }

    @Override
    public <T> Consumption subscribe(Topic<T> topic, Consumer<? super T> onMessage, Runnable onMissed) {
        requireOwnThread("subscribe");
        if (setInStart == null && parts.child().traits().entity()) {
            throw new IllegalStateException(
                    "entity '" + EntityName.readable(name()) + "' can subscribe to a topic only in onStart, because a"
                            + " subscription is not saved: a deployment, a move or a rollback ends it");
        }
        if (!(topic instanceof NamedTopic<T> named)) {
            throw new IllegalArgumentException("child '" + EntityName.readable(name())
                    + "' can only subscribe to a topic from supervisor.topic, but has got " + topic);
        }
        // it fails only when the supervisor is closed, which also ends this instance
        return consume(named.withGaps(), named.handlersOf(onMessage, onMissed), closed -> {}, () -> {});
    }

    @Override
    public ChildRef startLinked(ChildSpec spec, OnCrash onCrash) {
        Objects.requireNonNull(onCrash, "onCrash");
        requireOwnThread("startLinked");
        if (setInStart == null && parts.child().traits().entity()) {
            throw new IllegalStateException(
                    "entity '" + EntityName.readable(name()) + "' can start a linked child only in onStart, because"
                            + " that is not saved: a deployment, a move or a rollback ends it");
        }
        if (!(services.supervisor().get() instanceof LinkedChildren.Source source)) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name()) + "' runs alone, so it cannot start a linked child."
                            + " Test it with @AutoConfigureTestSupervisor");
        }
        LinkedChildren linked = links.open(() -> source.linkedChildrenOf(new LinkedChildren.Parent(
                name(), owner.tenant(), parts.child().contexts(), services, this::incarnation, this::crash)));
        if (linked == null) {
            throw new IllegalStateException("child '" + EntityName.readable(name())
                    + "' cannot start a linked child while it is being stopped");
        }
        return linked.start(spec, onCrash);
    }

    @Override
    public boolean stopLinked(ChildRef child) {
        requireOwnThread("stopLinked");
        return links.stop(child);
    }

    @Override
    public Checkpoint checkpoint() {
        requireOwnThread("checkpoint");
        if (!(parts.child().get() instanceof Stateful)) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name()) + "' has no state to save; implement Stateful");
        }
        if (stopping && parts.child().isDurable() && parts.ending().crashed()) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name()) + "' must not call checkpoint() in onStop after a failure,"
                            + " because its changes are rolled back. Remove that call, since each change is saved anyway");
        }
        return waits.confirmed("the checkpoint", turns.checkpoint());
    }

    /** Sets a reminder, or cancels it when {@code due} is null. */
    private void plan(String reminder, @Nullable Long due, @Nullable Recurrence recurrence) {
        requireOwnThread(due == null ? "cancelReminder" : "remind");
        change(reminder, Collections.singletonMap(reminder, due), recurrence);
    }

    /** @param time has the reminder, unless its time stays */
    private void change(String reminder, Map<String, @Nullable Long> time, @Nullable Recurrence recurrence) {
        boolean transactional = parts.child().isTransactional();
        if (transactional && stopping && parts.ending().crashed()) {
            throw new IllegalStateException("child '" + EntityName.readable(name())
                    + "' must not change a reminder after its turn was rolled back");
        }
        boolean withTurn = (transactional || parts.child().isDurable()) && !stopping;
        Recurrence before = reminders.recurrenceOf(reminder);
        ChildChange atOnce = time.isEmpty() ? ChildChange.NONE : reminders.plan(reminder, time.get(reminder), withTurn);
        if (before != null && !before.equals(recurrence)) {
            atOnce = atOnce.then(reminders.plan(before.entry(), null, withTurn));
        }
        if (recurrence != null && !recurrence.equals(before)) {
            atOnce = atOnce.then(reminders.plan(recurrence.entry(), Long.MAX_VALUE, withTurn));
        }
        if (!atOnce.isEmpty()) {
            waits.confirmed("reminder '" + reminder + "'", turns.commits.saveAhead(atOnce));
        }
    }

    private void requireOwnThread(String method) {
        if (!parts.thread().isCurrent()) {
            throw new IllegalStateException("call " + method + " only from the child's own methods and timers; child '"
                    + EntityName.readable(name()) + "' was called by thread "
                    + Thread.currentThread().getName());
        }
    }

    @Override
    public void terminate() {
        askToEnd("terminate", parts.ending()::terminate);
    }

    @Override
    public void stop() {
        askToEnd("stop", parts.ending()::stop);
    }

    @Override
    public void stopAbnormally(String reason) {
        crash(new SupervisorException("child '" + name() + "' stopped itself: " + reason));
    }

    private void crash(Throwable failure) {
        askToEnd("stopAbnormally", () -> parts.ending().crash(failure));
    }

    private void askToEnd(String method, Runnable request) {
        parts.ending().asked(method, parts.thread().isCurrent(), request);
        parts.thread().order(() -> {}); // the request may come from another thread
    }

    /** A time such as {@link Instant#MAX} has no milliseconds. It counts as the latest time, which never comes, or as long past. */
    private static long millisOf(Instant due) {
        return due.isAfter(LATEST)
                ? Long.MAX_VALUE
                : due.isBefore(EARLIEST) ? EARLIEST.toEpochMilli() : due.toEpochMilli();
    }

    /** The time until a deadline is negative once that has passed. */
    private static Duration notNegative(Duration delay) {
        return delay.isNegative() ? Duration.ZERO : delay;
    }
}
