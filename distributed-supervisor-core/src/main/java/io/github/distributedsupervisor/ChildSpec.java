package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.Durations;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Describes a child to start: its type, name, arguments and restart rules. Immutable: each setter returns a changed
 * copy.
 *
 * <h2>Passivation</h2>
 *
 * <p>A child stays in memory unless it has {@code passivateAfter} or {@code expireAfter}. With {@code expireAfter}
 * alone, it is passivated after two minutes. The spec overrides the annotation, and cannot have both a schedule and an
 * expiry. A quarantined child always stays in memory.
 *
 * <h2>On-demand templates</h2>
 *
 * <p>All children of an on-demand type start from the same spec, their <em>template</em>. The annotation makes a
 * template without arguments or schedules. To give them those, or another restart limit, register a template of your
 * own:
 *
 * <pre>{@code
 * @Bean
 * DistributedSupervisorCustomizer meterTemplate() {
 *     return builder -> builder.onDemand(ChildSpec.of(MeterChild.class)
 *             .args("kWh")
 *             .schedule("read", Schedule.every(Duration.ofHours(1)))
 *             .passivateAfter(Duration.ofMinutes(5)));
 * }
 * }</pre>
 *
 * <p>If the type of {@code MeterChild} is {@code meter}, the first message to {@code meter:7} now starts a child with
 * this spec. The class then needs no {@code onDemand = true}. Do not return the template as a {@code ChildSpec} bean,
 * because that declares one child, named after the bean.
 *
 * <h2>Placeholders in declarations</h2>
 *
 * <p>Properties can declare a child with arguments, and these can have placeholders:
 *
 * <pre>{@code
 * distributed-supervisor.children:
 *   - name: sign
 *     type: sign
 *     args: ['${site.description}', 'Dear \${name}']
 * }</pre>
 *
 * <p>If {@code site.description} is not set, the start fails and names the placeholder. This applies to all properties
 * under {@code distributed-supervisor}, and to a property of your own whose value a {@code ChildSpec} bean passes on,
 * at any depth of its arguments. Values are never logged.
 *
 * <p>A backslash keeps the text, so the second argument above is {@code Dear ${name}}. Write two backslashes in a
 * properties file, and in YAML's double quotes. Placeholders in Java code are not resolved, neither in a
 * {@code ChildSpec} nor in the type of {@code @SupervisedChild}. Such a type is refused.
 *
 * <h2>Changed declarations</h2>
 *
 * <ul>
 *   <li>A passivated child follows a changed template when it wakes, or when a background scan reaches its row.
 *   <li>Terminate a stopped child to delete it, or {@code update} it to run it without a declaration. If its name
 *       belongs to an on-demand type, the next message starts it from the template.
 *   <li>Arguments that differ between nodes, such as a host name or the current time, never agree. Inject such values
 *       instead.
 *   <li>{@code update} refuses a spec that the declaration would undo. A child that you have started or updated with a
 *       spec of its own does not follow the template.
 *   <li>A child that an operator has moved keeps that node until the declaration names another.
 * </ul>
 *
 * <p>Without Spring, build the supervisor with {@code joinLater()}, call {@code operations().declare(specs)}, then join
 * and start the children.
 */
public final class ChildSpec {

    private static final Duration NEVER = Duration.ZERO;

    private final Content content;

    /** The values of a spec. Changed only in {@link #with}, before the new spec is returned. */
    private static final class Content implements Cloneable {
        private final String type;
        private @Nullable String name;
        private List<@Nullable Object> arguments = List.of();
        private Restart restart = Restart.PERMANENT;
        private @Nullable Shutdown shutdown;
        private @Nullable RestartIntensity intensity;
        private @Nullable RestartBackOff backOff;
        private @Nullable NodePin pin;
        private Duration passivateAfter = NEVER;
        private @Nullable Duration expireAfter;
        private Set<String> answers = Set.of();
        private Map<String, Schedule> schedules = Map.of();

        Content(String type) {
            this.type = type;
        }

        @Override
        protected Content clone() {
            try {
                return (Content) super.clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private ChildSpec(Content content) {
        this.content = content;
    }

    private ChildSpec with(Consumer<Content> change) {
        Content copy = content.clone();
        change.accept(copy);
        if (copy.expireAfter != null && !copy.schedules.isEmpty()) {
            throw new IllegalArgumentException("a child of the type '" + copy.type
                    + "' would never expire, because it has a schedule; remove either");
        }
        return new ChildSpec(copy);
    }

    /**
     * Creates a spec with the defaults: a generated name, no arguments, permanent restart, the supervisor's restart
     * intensity and the default shutdown timeout.
     *
     * @param type a type that is registered on the nodes
     * @return the spec
     */
    public static ChildSpec of(String type) {
        Objects.requireNonNull(type, "type");
        if (type.isBlank() || type.length() > 500 || !type.equals(LogText.of(type))) {
            throw new IllegalArgumentException(
                    "invalid child type '" + ChildName.excerpt(type) + "': use 1 to 500 printable characters");
        }
        return new ChildSpec(new Content(type));
    }

    /**
     * Creates a spec for a class, with the defaults of {@link #of(String)}. The type is that of {@link
     * SupervisedChild}, or else the name of the class.
     *
     * @param type the class
     * @return the spec
     */
    public static ChildSpec of(Class<? extends Child> type) {
        return of(typeOf(type));
    }

    /**
     * The type of a class of children.
     *
     * @param type the class
     * @return the type given by {@link SupervisedEntity} or {@link SupervisedChild}, or else the name of the class
     */
    public static String typeOf(Class<?> type) {
        return ChildClass.of(type).declared().type();
    }

    /**
     * Checks that a name is valid.
     *
     * @param name the name
     * @return the same name
     * @throws IllegalArgumentException unless it has 1 to 200 of the characters {@code A-Z a-z 0-9 . _ : @ -}, or
     *     comes from {@link EntityName#of}
     */
    public static String checkName(String name) {
        return ChildName.check(name);
    }

    /**
     * Sets the name.
     *
     * @param newName unique in one supervisor, with the characters that {@link #checkName} allows; not {@code .}
     *     or {@code ..}
     * @return a changed copy
     */
    public ChildSpec name(String newName) {
        return with(copy -> copy.name = ChildName.checkNew(newName));
    }

    /**
     * Sets the arguments for the constructor or factory.
     *
     * @param newArguments each must be encodable as a message; they are encoded when the child is started
     * @return a changed copy
     */
    public ChildSpec args(@Nullable Object... newArguments) {
        List<@Nullable Object> copy = Collections.unmodifiableList(Arrays.asList(newArguments.clone()));
        return with(content -> content.arguments = copy);
    }

    /**
     * Sets when the child is restarted.
     *
     * @param newRestart the policy
     * @return a changed copy
     */
    public ChildSpec restart(Restart newRestart) {
        return with(copy -> copy.restart = Objects.requireNonNull(newRestart));
    }

    /**
     * Sets how the child is stopped.
     *
     * @param newShutdown the shutdown
     * @return a changed copy
     */
    public ChildSpec shutdown(Shutdown newShutdown) {
        return with(copy -> copy.shutdown = Objects.requireNonNull(newShutdown));
    }

    /**
     * Limits how often the child may be restarted before it is quarantined.
     *
     * @param maxRestarts how many are allowed within the period
     * @param within the period
     * @return a changed copy
     * @see RestartIntensity
     */
    public ChildSpec intensity(int maxRestarts, Duration within) {
        RestartIntensity newIntensity = new RestartIntensity(maxRestarts, within);
        return with(copy -> copy.intensity = newIntensity);
    }

    /**
     * Sets the delays before the restarts after crashes and failed starts, in place of those of the supervisor. The first
     * restart is immediate, and the delays double.
     *
     * @param initial the delay before the second restart, at least a millisecond
     * @param max the longest delay, at most a year
     * @return a changed copy
     * @see RestartBackOff
     * @since 0.8.0
     */
    public ChildSpec backOff(Duration initial, Duration max) {
        RestartBackOff usual = RestartBackOff.DEFAULT;
        RestartBackOff chosen = new RestartBackOff(
                initial.truncatedTo(ChronoUnit.MILLIS),
                usual.multiplier(),
                max.truncatedTo(ChronoUnit.MILLIS),
                usual.jitter(),
                usual.resetAfter());
        return with(copy -> copy.backOff = chosen);
    }

    /**
     * Runs the child on a certain node whenever that node is available, and on another node otherwise.
     *
     * @param node the name or address of the node
     * @return a changed copy
     */
    public ChildSpec preferredNode(String node) {
        return pinned(new NodePin(node, false));
    }

    /**
     * Runs the child only on a certain node. While that node is not available, the child does not run and its status is
     * {@link ChildStatus#WAITING}. A {@linkplain Restart#TEMPORARY temporary} child does not wait: its start is refused, and it
     * ends when that node is drained or lost.
     *
     * @param node the name or address of the node
     * @return a changed copy
     */
    public ChildSpec requiredNode(String node) {
        return pinned(new NodePin(node, true));
    }

    private ChildSpec pinned(NodePin newPin) {
        return with(copy -> copy.pin = newPin);
    }

    /**
     * Puts the child to sleep when it has received no message for some time and has no active timer. A sleeping child
     * is stopped, but its name and state are kept. The next message, schedule or reminder starts it again. The
     * supervisor looks for idle children at each {@linkplain DistributedSupervisorBuilder#sweepInterval sweep}.
     *
     * @param idle the time without messages, positive
     * @return a changed copy
     */
    public ChildSpec passivateAfter(Duration idle) {
        Settings.positive("passivateAfter", idle);
        return with(copy -> copy.passivateAfter = idle);
    }

    /**
     * Removes the child with its state when it has received no message for some time. It first goes to {@linkplain
     * #passivateAfter(Duration) sleep}, by default after two minutes, and is not woken for its removal.
     * It stays while it has a timer or a reminder.
     *
     * <p>Each call that reaches the child begins the time anew. That includes a retry with the same request key, which
     * gets the saved answer without running the method.
     *
     * @param idle the time without messages, from a millisecond to 100 years
     * @return a changed copy
     */
    public ChildSpec expireAfter(Duration idle) {
        return with(copy -> copy.expireAfter = Durations.checkExpiry(idle));
    }

    /**
     * Runs {@link Child#onSchedule} at certain times. The schedule belongs to the name of the child: it survives
     * restarts and moves, and it wakes a sleeping child.
     *
     * @param scheduleName unique among the schedules of this child
     * @param schedule the times; replaces the schedule of that name
     * @return a changed copy
     */
    public ChildSpec schedule(String scheduleName, Schedule schedule) {
        Map<String, Schedule> all = new TreeMap<>(content.schedules);
        all.put(Schedule.checkName(scheduleName), Objects.requireNonNull(schedule));
        return with(copy -> copy.schedules = Collections.unmodifiableMap(all));
    }

    /**
     * Lists unchecked exceptions that are answers instead of crashes when a message handler throws them. Subclasses are
     * included. The list is added to that of {@link SupervisedChild#answers}.
     *
     * @param exceptions their classes
     * @return a changed copy
     */
    @SafeVarargs
    public final ChildSpec answers(Class<? extends RuntimeException>... exceptions) {
        Set<String> names = new TreeSet<>();
        for (Class<?> exception : exceptions) {
            names.add(exception.getName());
        }
        return with(copy -> copy.answers = Collections.unmodifiableSet(names));
    }

    /**
     * The type of the child.
     *
     * @return the type
     */
    public String type() {
        return content.type;
    }

    /**
     * The name of the child.
     *
     * @return empty when it will be generated
     */
    public Optional<String> name() {
        return Optional.ofNullable(content.name);
    }

    /**
     * The arguments of the child.
     *
     * @return unmodifiable
     */
    public List<@Nullable Object> arguments() {
        return content.arguments;
    }

    /**
     * The restart policy.
     *
     * @return the policy
     */
    public Restart restart() {
        return content.restart;
    }

    /**
     * How the child is stopped.
     *
     * @return the shutdown
     */
    public Shutdown shutdown() {
        return Objects.requireNonNullElse(content.shutdown, Shutdown.timeout(Shutdown.DEFAULT_TIMEOUT));
    }

    /**
     * Whether {@link #shutdown(Shutdown)} was called. If not,  a running method may use
     * the time of a drain.
     *
     * @return false when the default applies
     */
    public boolean hasOwnShutdown() {
        return content.shutdown != null;
    }

    /**
     * How often the child may be restarted.
     *
     * @return empty when the supervisor's limit applies
     */
    public Optional<RestartIntensity> intensity() {
        return Optional.ofNullable(content.intensity);
    }

    /**
     * The delays before its restarts.
     *
     * @return empty when those of the supervisor apply
     * @since 0.8.0
     */
    public Optional<RestartBackOff> backOff() {
        return Optional.ofNullable(content.backOff);
    }

    /**
     * The preferred or required node.
     *
     * @return empty when the child may run on any node
     */
    public Optional<NodePin> pin() {
        return Optional.ofNullable(content.pin);
    }

    /**
     * How long the child must be idle before it is put to sleep.
     *
     * @return empty for never
     */
    public Optional<Duration> passivateAfter() {
        return content.passivateAfter.isZero() ? Optional.empty() : Optional.of(content.passivateAfter);
    }

    /**
     * How long the child must be idle before it is removed.
     *
     * @return empty for never, unless its {@linkplain SupervisedChild#expireAfter class} says otherwise
     */
    public Optional<Duration> expireAfter() {
        return Optional.ofNullable(content.expireAfter);
    }

    /**
     * The unchecked exceptions that are answers instead of crashes.
     *
     * @return the names of their classes
     */
    public Set<String> answers() {
        return content.answers;
    }

    /**
     * When the child runs {@link Child#onSchedule}.
     *
     * @return the schedules by name
     */
    public Map<String, Schedule> schedules() {
        return content.schedules;
    }

    @Override
    public String toString() {
        // only the number of arguments, because they may contain secrets
        return "ChildSpec[type=" + content.type + ", name=" + content.name + ", arguments=" + content.arguments.size()
                + ", restart=" + content.restart + ", shutdown=" + shutdown() + ", pin=" + content.pin + "]";
    }
}
