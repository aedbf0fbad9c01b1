package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.internal.calls.content.Envelope.Kind;
import io.github.distributedsupervisor.internal.turn.hosting.ReflectiveChildFactory;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.test.internal.transactions.CommitFaults.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one child on the thread of the test, without Hazelcast. Time passes only when the test calls {@link #advance}.
 * The probe uses the same classes as in production for the mailbox, timers and restarts, and to capture and restore the
 * state. Messages, answers and states are always encoded and decoded, as between two nodes. Their size has no limit,
 * because a probe does not know the application's properties. {@link AutoConfigureTestSupervisor} applies them.
 *
 * <p>Each method returns when the child has nothing more to do at the current time. Not for use by several threads.
 *
 * <p>A transactional child follows the {@code @Transactional} of Spring or Jakarta on its methods, without a database. When
 * it needs a new instance after a rollback, the message waits for that, so that up to a second passes.
 *
 * <p>The id of an entity in a probe is {@code probe}. To choose another, call
 * {@code spec(spec -> spec.name(EntityName.of("cart", "ann")))} before {@code start()}. A probe has no tenants, and ignores one in the name.
 *
 * <p> A rollback does not undo what
 * the child has done to a mock. An answer exception of {@code onStart} comes out of {@code start}.
 *
 * @param <C> the class of the child
 */
public final class ChildProbe<C extends Child> {

    private final Class<C> type;
    private final ChildFactory factory;
    private ChildSpec spec;
    private @Nullable LoneChild lone;

    private ChildProbe(Class<C> type, ChildFactory factory) {
        this.type = type;
        this.factory = factory;
        this.spec = ChildSpec.of(type).name("probe");
    }

    /**
     * Creates a probe for a class. Its constructor gets the arguments that are passed to {@link #start}.
     *
     * @param type the class of the child
     * @param <C> the class of the child
     * @return a probe that has not started
     */
    public static <C extends Child> ChildProbe<C> of(Class<C> type) {
        return new ChildProbe<>(type, new ReflectiveChildFactory(type));
    }

    /**
     * Creates a probe for a class whose objects are created by a factory, for example with mocks.
     *
     * @param type the class of the child
     * @param factory creates the child
     * @param <C> the class of the child
     * @return a probe that has not started
     */
    public static <C extends Child> ChildProbe<C> of(Class<C> type, ChildFactory factory) {
        return new ChildProbe<>(type, factory);
    }

    /**
     * Changes the spec, for example the name, the restart intensity or the time until passivation. Call this before
     * {@link #start}.
     *
     * @param change returns the changed spec
     * @return this
     */
    public ChildProbe<C> spec(UnaryOperator<ChildSpec> change) {
        if (lone != null) {
            throw new IllegalStateException("change the spec before start");
        }
        spec = change.apply(spec);
        return this;
    }

    /**
     * Starts the child.
     *
     * @param arguments the arguments of the child
     * @return this
     * @throws io.github.distributedsupervisor.exception.ChildStartException when {@code onStart} or the constructor
     *     throws an exception. An answer that {@code onStart} of a transactional child throws is passed on instead
     */
    public ChildProbe<C> start(@Nullable Object... arguments) {
        if (lone != null && lone.life.status() != null) {
            throw new IllegalStateException("the child has started already");
        }
        lone = new LoneChild(spec.args(arguments), factory, type);
        lone.life.begin();
        return this;
    }

    private ProbedLife life() {
        return lone().life;
    }

    private LoneChild lone() {
        if (lone == null) {
            throw new IllegalStateException("start the child first");
        }
        return lone;
    }

    /**
     * The object of the running child. After each restart it is a new one.
     *
     * @return the child
     * @throws IllegalStateException when the child does not run
     */
    public C child() {
        return type.cast(lone().child());
    }

    /**
     * The child as an interface that its class implements, like {@link io.github.distributedsupervisor.ChildRef#as}.
     *
     * @param shape the interface
     * @param <T> the interface
     * @return an object whose methods send messages to the child
     */
    public <T> T as(Class<T> shape) {
        return ProbedInterface.proxy(shape, life().channel);
    }

    /**
     * Calls the child.
     *
     * @param message the message
     * @param <R> the type of the answer
     * @return the answer
     * @throws IllegalStateException when the child cannot answer until time passes or another thread has done
     *     something. Use {@link #callAsync} then
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // the test knows the type of the answer and whether it can be null
    public <R extends @Nullable Object> R call(Object message) {
        return (R) life().channel.call(Kind.CALL, message);
    }

    /**
     * Calls the child without waiting for the answer.
     *
     * @param message the message
     * @param <R> the type of the answer
     * @return completes when the child answers
     */
    @SuppressWarnings("unchecked") // the test knows the type of the answer
    public <R extends @Nullable Object> CompletableFuture<R> callAsync(Object message) {
        return (CompletableFuture<R>) life().channel.ask(Kind.CALL, message);
    }

    /**
     * Sends a message to {@link Child#onCast}.
     *
     * @param message the message
     */
    public void cast(Object message) {
        life().channel.tell(Kind.CAST, message);
    }

    /**
     * Sends a message to {@link Child#onMessage}.
     *
     * @param message the message
     */
    public void send(Object message) {
        life().channel.tell(Kind.SEND, message);
    }

    /**
     * Lets time pass. Timers, schedules, reminders and restarts that become due run in order, each at its own time. At
     * the end, a child that was idle for long enough is put to sleep.
     *
     * @param duration how much time passes
     */
    public void advance(Duration duration) {
        lone().advance(duration);
    }

    /**
     * Tells the child's {@linkplain ChildContext#watch watches} that a worker or a registration has come or gone. They hear
     * nothing else, because the child is alone.
     *
     * @param change the change
     * @throws IllegalStateException when no watch of the child covers its name
     * @since 0.8.0
     */
    public void tellWatches(PresenceChange change) {
        if (!lone().messages.watches.tell(change)) {
            throw new IllegalStateException("child '" + life().name() + "' does not watch '" + change.name() + "'");
        }
        life().thread.runAll();
    }

    /**
     * The durable messages that a transactional child has sent through {@code context.supervisor().messages()}. Those of
     * a turn that was rolled back are not among them.
     *
     * @return the messages, oldest first
     */
    public List<SentMessage> sentMessages() {
        return lone().messages.sent();
    }

    /**
     * The events that a transactional child has published through {@code context.supervisor().events()}, including those that it has
     * replaced or cancelled since. Those of a turn that was rolled back are not among them.
     *
     * @return copies of the events, oldest first
     * @since 0.7.0
     */
    public List<Object> publishedEvents() {
        return lone().messages.published();
    }

    /**
     * Returns a topic as the child gets it from {@code context.supervisor()}. The test can publish to it, and subscribe to what
     * the child publishes. Messages arrive before {@code publish}, or the call that causes them, returns.
     *
     * @param name the name of the topic
     * @param messages the type of its messages
     * @param <T> that type
     * @return the topic
     * @since 0.8.0
     */
    public <T> Topic<T> topic(String name, Class<T> messages) {
        return lone().messages.topic(name, messages);
    }

    /**
     * Whether the child has committed an event or a message with this name, and has not cancelled it.
     *
     * @param name what the child has given to {@code named}
     * @return true until the cancellation, because a probe delivers nothing that its child sends
     * @since 0.7.0
     */
    public boolean isWaiting(String name) {
        return lone().messages.isWaiting(name);
    }

    /**
     * Returns a proxy whose methods send durable messages to a transactional child. Each is tried at once. One that fails
     * is repeated when you let time pass.
     *
     * @param api an interface of the child
     * @param <T> the interface
     * @return the proxy
     */
    public <T> T messages(Class<T> api) {
        lone().requireTransactional();
        return lone().messages.to(life().name(), api, lone()::deliverMessages);
    }

    /**
     * Refuses the next commit of a transactional child, as a deferred constraint would. The turn rolls back, and its
     * caller gets an exception. Each call of this method and the next two hits one commit, in their order.
     */
    public void failNextCommit() {
        lone().planFault(Fault.REFUSED);
    }

    /**
     * Loses the next commit of a transactional child on its way to the database. The turn rolls back, but the node does
     * not know that, so the child starts again from its row. The caller gets an {@code OutcomeUnknownException}. A call
     * with {@code @Once} or a {@code @RequestKey} is repeated instead.
     */
    public void loseNextCommit() {
        lone().planFault(Fault.LOST);
    }

    /** Like {@link #loseNextCommit}, but the turn has committed, and only the answer of the database is lost. */
    public void loseNextCommitAnswer() {
        lone().planFault(Fault.ANSWER_LOST);
    }

    /** Moves the child as if to another node: its state is captured, encoded, decoded and restored. */
    public void move() {
        life().move();
    }

    /** Stops the child for good. */
    public void terminate() {
        life().terminate();
    }

    /**
     * The status of the child.
     *
     * @return empty when the child has ended permanently
     */
    public Optional<ChildStatus> status() {
        return Optional.ofNullable(life().status());
    }

    /**
     * The time until the crashed child starts again.
     *
     * @return empty when no restart is planned
     */
    public Optional<Duration> restartsIn() {
        return lone().restartsIn();
    }

    /**
     * The number of restarts since {@link #start}.
     *
     * @return the number of restarts
     */
    public int restarts() {
        return life().restarts();
    }

    /**
     * Why the last instance stopped.
     *
     * @return empty when no instance has stopped yet
     */
    public Optional<StopReason> stopReason() {
        return Optional.ofNullable(life().host.stopReason);
    }

    /**
     * The last failure of the child: the exception that it threw, or the reason why its state could not be captured or
     * restored.
     *
     * @return empty when there was no failure
     */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(life().host.failure);
    }

    /**
     * The incarnation of the current instance. It grows at each start.
     *
     * @return the incarnation
     */
    public long incarnation() {
        return life().incarnation();
    }
}
