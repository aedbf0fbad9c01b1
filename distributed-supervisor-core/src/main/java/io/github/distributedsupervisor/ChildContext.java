package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.exception.TooManyRemindersException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * Gives a running child its name, timers, reminders and checkpoints. Each instance of a child has its own context,
 * which is valid until the instance has stopped. Timers run like messages: one at a time, and never while the child
 * handles a message.
 *
 * <p>Call {@link #checkpoint}, {@code consume}, {@code watch}, {@code startLinked}, {@link #remind} and {@link #cancelReminder} only from the child's own
 * methods and timers. All other methods may be called on any thread.
 */
public interface ChildContext {

    /**
     * The child's name.
     *
     * @return the name
     */
    String name();

    /**
     * A name that no other child has. Two tenants' entities can have the same {@link #name} and {@link #id}, so use this one as
     * the key in a cache or a table that all tenants share.
     *
     * @return for a tenant's entity, what {@link EntityName#ofTenant} returns; otherwise the name
     * @since 0.8.0
     */
    default String nameWithTenant() {
        return name();
    }

    /**
     * The id of this entity, as it was given to {@link DistributedSupervisor#entity}.
     *
     * @return the text after the first colon of the name; the whole name if it has none
     */
    default String id() {
        return EntityName.idOf(name());
    }

    /**
     * The incarnation of this instance, a number that is greater than that of every earlier instance of the name. Send
     * it as a fencing token with writes to external resources, so that they can refuse writes of an instance that was
     * replaced.
     *
     * <p>After a network partition, the incarnation of a running instance can grow. So call this method for each write.
     *
     * @return the incarnation
     */
    long incarnation();

    /**
     * A reference to this child. Its messages {@linkplain ChildRef#existing create no child},
     * so a late one does not bring back a child that was terminated.
     *
     * @return a reference that can be passed to other children
     */
    ChildRef self();

    /**
     * The node this instance runs on.
     *
     * @return the local node
     */
    SupervisorNode node();

    /**
     * The supervisor of this child.
     *
     * @return the supervisor
     */
    DistributedSupervisor supervisor();

    /**
     * The time of the cluster, by which schedules and reminders are due. All nodes have nearly the same time, even when
     * the clocks of their machines differ.
     *
     * @return the current time
     */
    Instant now();

    /**
     * Runs an action once, as if it were a message. An unchecked exception from the action is a crash.
     *
     * @param delay the time from now; a negative one counts as zero
     * @param action what to run
     * @return the timer
     * @throws IllegalArgumentException if an entity asks for ten seconds or more. A timer is not saved, so use a reminder
     */
    Timer schedule(Duration delay, Runnable action);

    /**
     * Runs an action repeatedly, as if each run were a message. When the child is busy for longer than a period, the
     * missed runs are skipped.
     *
     * @param initialDelay the time from now to the first run; a negative one counts as zero
     * @param period the time between two runs, positive
     * @param action what to run
     * @return the timer
     * @throws IllegalArgumentException if an entity asks for a delay or period of ten seconds or more after
     *     {@code onStart}
     */
    Timer scheduleAtFixedRate(Duration initialDelay, Duration period, Runnable action);

    /**
     * Subscribes to a publisher, and hands its signals to this child as if each were a message. The handlers can change
     * the state, and the child answers calls in between. At most 32 elements are requested ahead. The subscription keeps
     * the child awake, and is cancelled when this instance stops. An exception from a handler is a crash.
     *
     * @param source for a {@code Flux}, use Reactor's {@code JdkFlowAdapter}
     * @param onNext gets each element
     * @param onError gets the failure of the source
     * @param onComplete runs after the last element
     * @param <T> the type of the elements
     * @return cancels the subscription
     * @throws IllegalStateException when this is not called on the child's own thread
     */
    <T> Consumption consume(
            Flow.Publisher<T> source, Consumer<? super T> onNext, Consumer<Throwable> onError, Runnable onComplete);

    /**
     * Hands the result of a future to this child as if it were a message. The future keeps the child awake, and is
     * cancelled when this instance stops. An exception from a handler is a crash.
     *
     * @param source for a {@code Mono}, use its {@code toFuture()}
     * @param onResult gets the result, also if that is null
     * @param onError gets the failure of the future
     * @param <T> the type of the result
     * @return cancels the future
     * @throws IllegalStateException when this is not called on the child's own thread
     */
    <T> Consumption consume(CompletionStage<T> source, Consumer<? super T> onResult, Consumer<Throwable> onError);

    /**
     * Tells this child whether a worker or a registration is present, and then each time that it comes or goes. If it is
     * absent at first, the reason is {@link PresenceChange.Reason#UNKNOWN UNKNOWN}. See {@link #watchPrefix(String, Consumer)} for the rules.
     *
     * @param name the name; it need not exist yet
     * @param listener gets the changes
     * @return ends the watch
     * @throws IllegalStateException when this is not called on the child's own thread, or by an entity after its start
     * @since 0.8.0
     */
    Watch watch(String name, Consumer<? super PresenceChange> listener);

    /**
     * Like {@link DistributedSupervisor#watchPrefix}, but hands each change to this child as if it were a message. The listener
     * can change the state, and an exception from it is a crash.
     *
     * <p>The watch keeps the child awake, and ends with this instance. So begin it in {@link Child#onStart}: after a move or a
     * restart, the next instance then learns all that is present. If the child saves these names, use {@link
     * #watchPrefix(String, Collection, Consumer)}.
     *
     * @param prefix the beginning of the names, with the ids as they were written; empty for all
     * @param listener gets the changes
     * @return ends the watch
     * @throws IllegalStateException when this is not called on the child's own thread, or by an entity after its start
     * @since 0.8.0
     */
    default Watch watchPrefix(String prefix, Consumer<? super PresenceChange> listener) {
        return watchPrefix(prefix, List.of(), listener);
    }

    /**
     * Like {@link #watchPrefix(String, Consumer)}, for a child that knows some names from an earlier instance. The listener
     * also learns which of them have gone meanwhile, with the reason {@link PresenceChange.Reason#UNKNOWN UNKNOWN}.
     *
     * @param prefix the beginning of the names
     * @param known the names that the child takes to be present. They are copied, and those without the prefix are ignored
     * @param listener gets the changes
     * @return ends the watch
     * @throws IllegalStateException when this is not called on the child's own thread, or by an entity after its start
     * @since 0.8.0
     */
    Watch watchPrefix(String prefix, Collection<String> known, Consumer<? super PresenceChange> listener);

    /**
     * Subscribes to a topic, and hands its messages to this child between its calls. The handlers can change the state, and an
     * exception from one is a crash. The subscription keeps the child awake, and ends with this instance. So subscribe in {@link
     * Child#onStart}, and then load what the child may have missed while it did not run.
     *
     * <p>This method waits until all nodes know of the subscription, at most two seconds.
     *
     * @param topic from {@link DistributedSupervisor#topic}
     * @param onMessage gets each message
     * @param onMissed runs when messages may have been missed. Later messages follow it
     * @param <T> the type of the messages
     * @return cancels the subscription
     * @throws IllegalStateException when this is not called on the child's own thread, or by an entity after its start
     * @since 0.8.0
     */
    <T> Consumption subscribe(Topic<T> topic, Consumer<? super T> onMessage, Runnable onMissed);

    /**
     * Starts a linked child whose crash restarts only itself. See {@link #startLinked(ChildSpec, OnCrash)}.
     *
     * @param spec describes the child
     * @return its reference
     * @since 0.8.0
     */
    default ChildRef startLinked(ChildSpec spec) {
        return startLinked(spec, OnCrash.RESTART_ONE);
    }

    /**
     * Starts a child that belongs to this instance, and waits for its {@link Child#onStart}. It runs on this node, beside this
     * child, and has its tenant and its {@link #incarnation}.
     *
     * <p>When this instance stops for any reason, its linked children stop in the reverse order, before its own {@link
     * Child#onStop}. So start them in {@code onStart}, and they follow this child through each move and restart. They have no
     * record, and so no saved state, reminders or schedules.
     *
     * <p>A linked child restarts like a worker. If it exceeds a limit on its restarts, this child crashes. It may send casts to
     * this child, but must not wait for a call to it, because this child waits for its start and its stop.
     *
     * @param spec describes the child. Its name only tells it from the other linked children of this one, and is by default its type
     * @param onCrash what restarts when that child crashes
     * @return its reference, with a name such as {@code @linked:feed:7/parser}, which all nodes can call and watch
     * @throws io.github.distributedsupervisor.exception.ChildStartException when it fails to start; nothing remains of it
     * @throws io.github.distributedsupervisor.exception.ChildAlreadyStartedException when this instance has a linked child with
     *     that name
     * @throws IllegalArgumentException when its class has a saved state, or the spec has a node, a schedule or an idle time
     * @throws IllegalStateException when this is not called on the child's own thread, in {@code onStop}, or by an entity after
     *     its start
     * @since 0.8.0
     */
    ChildRef startLinked(ChildSpec spec, OnCrash onCrash);

    /**
     * Ends a linked child after its current message, and waits until it has stopped. The others go on.
     *
     * @param child from {@link #startLinked}
     * @return false when this instance has no such linked child
     * @throws IllegalStateException when this is not called on the child's own thread
     * @since 0.8.0
     */
    boolean stopLinked(ChildRef child);

    /**
     * Runs {@link Child#onSchedule} once, after some time. Unlike a {@linkplain #schedule timer}, a reminder belongs to
     * the name of this child: it survives restarts and moves and, with a database, a stop of all nodes. It
     * also wakes a sleeping child.
     *
     * <p>Call this only from the child's own methods and timers. It blocks until the cluster has saved the reminder, at
     * most 30 seconds. {@link Child#onSchedule} may set the same reminder again; the delay then begins at that call.
     *
     * <p>A {@link Durable} child does not block here. The reminder is saved together with its
     * state, and a crash takes back both.
     *
     * <p>A call in {@link Child#onStart} or the constructor keeps a reminder of that name that is
     * pending from before the start. To move that one, {@linkplain #cancelReminder cancel} it first.
     *
     * <p>Each save of the child writes all its reminders, and each run ends with a save. So one child suits up to about
     * 1,000 reminders. For more, send {@linkplain DurableMessages#after delayed messages}.
     *
     * @param name replaces the reminder of that name
     * @param delay the time from now; a negative one counts as zero
     * @throws SupervisorException when the cluster did not confirm in time; the reminder may or may not be set
     * @throws TooManyRemindersException when the child has 10,000 other reminders
     * @throws IllegalStateException when this is not called on the child's own thread
     */
    void remind(String name, Duration delay);

    /**
     * Runs {@link Child#onSchedule} once, at a certain time. If that time has passed, it runs at once. See {@link
     * #remind(String, Duration)}.
     *
     * @param name replaces the reminder of that name
     * @param due the {@linkplain #now time of the cluster}, which becomes {@link Due#scheduledFor}
     * @throws SupervisorException when the cluster did not confirm in time; the reminder may or may not be set
     * @throws TooManyRemindersException when the child has 10,000 other reminders
     * @throws IllegalStateException when this is not called on the child's own thread
     */
    void remind(String name, Instant due);

    /**
     * Runs {@link Child#onSchedule} at each time of a schedule, until the reminder is cancelled or replaced. The first run is at the
     * next time after now. It is saved like {@linkplain #remind(String, Duration) any other reminder}, and its runs fail and are
     * missed like those of a {@link Schedule}.
     *
     * <pre>{@code
     * context().remind("invoice", Schedule.cron("0 0 6 1 * *", ZoneId.of("Europe/Berlin")));
     * }</pre>
     *
     * <p>If the reminder has this schedule already, its next run stays as it is.
     *
     * <p>A call in {@link Child#onStart} or the constructor changes a pending reminder only if an earlier start has set its
     * schedule. So a new default takes effect at the child's next start, and a schedule that another method has set stays. A run
     * that is due, or is due within a minute, keeps its time. A new period counts from the beginning of the old one.
     *
     * @param name replaces the reminder of that name
     * @param schedule a cron expression with its zone, or a period
     * @throws IllegalArgumentException when the schedule has no further time
     * @throws TooManyRemindersException when the child has 10,000 other reminders, of which each recurring one counts twice
     * @throws IllegalStateException when this is not called on the child's own thread
     * @since 0.7.0
     */
    void remind(String name, Schedule schedule);

    /**
     * Removes a reminder. Call this only from the child's own methods and timers. It blocks like {@link #remind}.
     *
     * @param name the name of the reminder
     * @return whether there was one
     */
    boolean cancelReminder(String name);

    /**
     * The reminders of this child that are not done yet.
     *
     * @return when they are due, by name
     */
    Map<String, Instant> reminders();

    /**
     * Captures the state now and saves it in the cluster, so that it survives a crash of this child or of its node.
     * Call this only from the child's own methods and timers.
     *
     * <p>It blocks until the members that keep backups have the state, at most 30 seconds. With a database it
     * also waits for the row, but only for a short time: if the database is slow or does not answer, the state is saved
     * there later. A durable child waits for its row.
     *
     * @return where the state is saved now
     * @throws MessageTooLargeException when the state is too large; the previous checkpoint is kept
     * @throws SupervisorException when the cluster did not confirm in time; the state may or may not be saved
     * @throws IllegalStateException when the child is not {@link Stateful}, when this is not called on the child's
     *     own thread, or in {@code onStop} of a durable child that has failed
     */
    Checkpoint checkpoint();

    /**
     * Identifies the {@linkplain DurableMessages durable message} that the child is handling. It is the same for each attempt,
     * so another system can use it as an idempotency key.
     *
     * @return a UUID
     * @throws IllegalStateException when the child is not handling such a message
     */
    String messageId();

    /**
     * The number of this attempt at a durable message, a reminder or a scheduled run, which is 1 for the first. It grows with
     * each failure that is retried. An attempt that a stop or the loss of its node has ended is repeated with the same number.
     * The failures of a run are saved when its child moves or is passivated. A failover takes back those since then, also for
     * the {@linkplain #isLastAttempt limit}.
     *
     * @return the number
     * @throws IllegalStateException when the child is handling something else, such as a call
     * @since 0.7.0
     */
    int attempt();

    /**
     * Whether this attempt has reached a limit. For a durable message, that is {@code max-attempts} or {@code retry-later-limit},
     * and a failure of that kind now makes it a dead letter. A run has a {@linkplain Schedule limit} only on the conflicts and
     * timeouts of its transaction, so give up after other failures by its {@link #attempt}.
     *
     * @return true for the last attempt
     * @throws IllegalStateException when the child is handling something else, such as a call
     * @since 0.7.0
     */
    boolean isLastAttempt();

    /**
     * Stops this child normally after the current message. A {@linkplain Restart#PERMANENT permanent} child is then
     * restarted.
     */
    void stop();

    /**
     * Ends this child for good after the current message, whatever its restart policy. Its state and its reminders are
     * deleted, and its name is free. The answer to the current call leaves when the cluster has saved the end. Messages
     * that wait behind it go to a new child if the type starts on demand. A crash in the same message cancels the request.
     * It has no effect while the child is already being stopped, as in {@link Child#onStop}.
     */
    void terminate();

    /**
     * Stops this child after the current message. This counts as a crash.
     *
     * @param reason appears in the message of the failure
     */
    void stopAbnormally(String reason);

    /** A timer of a child. It ends when the instance that created it stops. */
    interface Timer {

        /** Cancels the timer. When the child itself calls this, the action does not run again. Idempotent. */
        void cancel();
    }

    /** Where a state was saved by {@link #checkpoint}. */
    enum Checkpoint {
        /**
         * In the memory of several nodes, but not in the database, because there is none or it does not
         * answer. The state survives the death of a node, but is lost when all nodes stop. When the database answers
         * again, the state is saved there automatically.
         */
        IN_CLUSTER,
        /** In the database as well. The state survives even when all nodes stop. */
        STORED;

        /**
         * Whether the state survives when all nodes stop.
         *
         * @return true for {@link #STORED}
         */
        public boolean isStored() {
            return this == STORED;
        }
    }
}
