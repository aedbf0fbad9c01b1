package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.state.InstanceState;
import io.github.distributedsupervisor.internal.turn.state.Reminders;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells whether a turn has changed its instance, so that its rollback needs a new one. Used on the child's thread only. */
public final class TurnChanges {

    private final InstanceParts parts;
    private final InstanceState state;
    private final Reminders reminders;

    /** Null when it could not be captured. */
    private byte @Nullable [] before;

    private int step;
    private boolean emitted;

    /** Whether code has run since the state was collected, so that the last capture may be out of date. */
    private boolean uncollected;

    /** Whether an open stream gets its elements through other threads, where no turn can see them. */
    private volatile boolean indirectStreams;

    TurnChanges(InstanceParts parts, InstanceState state, Reminders reminders) {
        this.parts = parts;
        this.state = state;
        this.reminders = reminders;
    }

    /** Called before the code of each turn. A timer never rolls back in place, and may run while another turn is open. */
    void begin(Work work) {
        if (parts.child().isDurable() && work.kind() != TurnRules.WorkKind.TIMER) {
            before = uncollected ? state.current() : state.lastOrCurrent();
            step = parts.thread().step();
            emitted = emitsUnseen(); // such a stream may end during the turn
        }
        uncollected = true;
    }

    /** All that the turns have changed since the last call. */
    ChildChange collect(boolean withState) {
        if (!withState) {
            return reminders.take();
        }
        ChildChange change = state.collect().then(reminders.take());
        uncollected = false;
        return change;
    }

    /** The same for a transaction, which also commits the end of a child that terminates itself. */
    ChildChange collectWithEnd() {
        try {
            state.settleReceipts();
            ChildChange change = collect(true);
            return parts.ending().terminates() ? change.then(termination()) : change;
        } catch (RuntimeException | Error e) {
            parts.ending().crash(e);
            throw e;
        }
    }

    ChildChange termination() {
        return ChildChange.ofTermination(state.onlyReceipts());
    }

    /** Notes that a commit with these receipts is confirmed. Can be called on any thread. */
    void confirmed(byte[] receipts) {
        state.stored(receipts);
    }

    /** Lets the copy of the state go. */
    void end() {
        before = null;
    }

    /** Whether no other turn can have changed the instance since the beginning of the one that ends now. */
    boolean ranAlone() {
        return !parts.child().traits().reentrant() || step == parts.thread().step();
    }

    public void emitted() {
        emitted = true;
    }

    /** Can be called on any thread. */
    public void hasIndirectStreams(boolean any) {
        indirectStreams = any;
    }

    private boolean emitsUnseen() {
        return indirectStreams && parts.child().isTransactional();
    }

    /** The fields of a child that is not stateful cannot be compared. */
    boolean any() {
        return parts.ending().isRequested()
                || reminders.anyPlanned()
                || emitted
                || emitsUnseen()
                || !(parts.child().get() instanceof Stateful)
                || mayHaveChangedCache()
                || before == null
                || !Arrays.equals(before, state.current());
    }

    /**
     * An entity or its state may cache a row in a transient field, from which a later call would commit the rolled-back
     * change.
     */
    private boolean mayHaveChangedCache() {
        Class<?> type = parts.child().type();
        if (!ChildClass.of(type).entity()) {
            return false;
        }
        return state.hasTransientValue()
                || Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                        .flatMap(each -> Stream.of(each.getDeclaredFields()))
                        .anyMatch(field ->
                                Modifier.isTransient(field.getModifiers()) && !Modifier.isStatic(field.getModifiers()));
    }

    /** Whether the turn has certainly changed the state. */
    boolean ofState() {
        return before != null && !Arrays.equals(before, state.current());
    }

    /** The receipts and the end of the run, with the state from before the turn. */
    ChildChange answerAlone() {
        return (before == null ? ChildChange.NONE : state.withReceipts(before)).then(reminders.takeEndOfRun());
    }
}
