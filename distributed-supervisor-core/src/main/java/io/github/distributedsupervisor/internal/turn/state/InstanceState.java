package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.codec.CapturedState;
import io.github.distributedsupervisor.internal.codec.KeptFields;
import io.github.distributedsupervisor.internal.codec.StateCodec;
import io.github.distributedsupervisor.internal.codec.StateCopies;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.ChildThread;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.instance.OwnerLink;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Restores and captures the state of one instance, together with its receipts. Used on the child's thread only. */
public final class InstanceState {

    private static final Logger LOG = LogText.logger(InstanceState.class);

    private final ChildObject child;
    private final Ending ending;
    private final OwnerLink link;
    private final ChildThread thread;
    private final String name;
    private final ProcessServices services;

    /** The version of the last state that had another one. It is saved together with each new state. */
    private byte @Nullable [] otherState;

    /** The saved fields that the child's classes lack; null when there are none. */
    private @Nullable KeptFields keptFields;

    /** The state of a durable child that was captured last, without receipts. */
    private byte @Nullable [] last;

    /** Null unless the last capture has returned an object that cannot change, so that it need not be encoded again. */
    private @Nullable Frozen frozen;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Frozen(Object value, byte[] state) {}

    /** Null until the child has one. */
    private @Nullable Receipts receipts;

    /** The receipts of a write that the database has confirmed, until they are noted. */
    private final AtomicReference<byte @Nullable []> storedReceipts = new AtomicReference<>();

    /** Whether {@code onStop} has begun, after which nothing is saved. */
    private boolean stopping;

    public InstanceState(InstanceParts parts) {
        this.child = parts.child();
        this.ending = parts.ending();
        this.link = parts.link();
        this.thread = parts.thread();
        this.name = parts.name();
        this.services = parts.services();
    }

    /** Creates the child's object, which must not use its state meanwhile. */
    public void makeChild() throws Exception {
        EntityState.Creation creation = EntityState.beginCreation(services.codec(), this::checkAccess);
        try {
            child.make();
        } catch (Exception e) {
            throw creation.reasonOf(e);
        } finally {
            creation.end();
        }
    }

    /** Can be called on any thread. */
    private void checkAccess(boolean replaces) {
        if (!thread.isCurrent() && !child.maker.showsObjectToThisThread()) {
            throw new IllegalStateException("child '" + EntityName.readable(name) + "' must not call "
                    + (replaces ? "setState" : "state()") + " on the thread '"
                    + Thread.currentThread().getName()
                    + "', because only its own methods are saved. Put the state into a local variable before a parallel"
                    + " stream or a future uses it. To change it later, call the child, or use context().consume");
        }
        if (replaces && stopping) {
            throw new IllegalStateException(
                    "child '" + EntityName.readable(name) + "' must not call setState in onStop, which runs after"
                            + " the last save. Make that change in a method or a reminder");
        }
    }

    /** Calls {@code onStop}, and warns if an entity that lives on changes its state in place there, after its last save. */
    public void callOnStop(StopReason reason) {
        boolean livesOn = reason != StopReason.TERMINATED && !ending.crashed();
        byte[] before = livesOn && child.traits().entity() ? capturedForOnStop() : null;
        stopping = true;
        child.callOnStop(reason);
        if (before != null && !Arrays.equals(before, capturedForOnStop())) {
            link.owner()
                    .warnOnce(
                            List.of(child.maker.type(), "onStop"),
                            "entity '" + name
                                    + "' has changed its state in onStop, which runs after the last save. That change"
                                    + " is lost, so make it in a method or a reminder");
        }
    }

    /** Returns null unless the child overrides {@code onStop} and its state can be captured. */
    private byte @Nullable [] capturedForOnStop() {
        try {
            return child.isDisposed()
                            || child.classOf(child.get())
                                            .getMethod("onStop", StopReason.class)
                                            .getDeclaringClass()
                                    == Child.class
                    ? null
                    : withoutReceipts();
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            return null;
        }
    }

    /** Gives a new instance what its record has saved. */
    public void continueFrom(byte @Nullable [] saved) throws Exception {
        if (saved != null && Receipts.areIn(saved)) {
            receipts = Receipts.of(saved, services.time().receiptMillis());
        }
        byte[] state = Receipts.stateIn(saved);
        if (state != null && child.get() instanceof Stateful<?> stateful) {
            restore(CapturedState.of(state), stateful);
        } else if (child.traits().entity() && child.get() instanceof Stateful<?> stateful) {
            Class<?> type = child.classOf(child.get());
            if (!EntityChild.class.isAssignableFrom(type)) { // which makes its own copy
                new StateCopies(type, services.codec()).separate(stateful);
            }
        }
    }

    /** What {@link #collect} gives while nothing has changed since the restore. */
    public ChildChange asRestored(byte[] saved) {
        return ChildChange.ofState(Receipts.stateIn(saved), onlyReceipts());
    }

    /** Whether the state holds a value that no capture shows. True when that is not known. */
    public boolean hasTransientValue() {
        try {
            return child.get() instanceof Stateful<?> stateful
                    && Stream.ofNullable(stateful.captureState()).anyMatch(StateCopies::hasTransientValue);
        } catch (RuntimeException e) {
            return true;
        }
    }

    Receipts receipts() {
        if (receipts == null) {
            receipts = new Receipts();
        }
        return receipts;
    }

    /** The receipts without the state, as a tombstone keeps them; null when there are none. */
    public byte @Nullable [] onlyReceipts() {
        return receipts == null ? null : receipts.frame();
    }

    /** Captures the state of a child that keeps running. The capture at its stop reports what fails. */
    public void captureAhead(Consumer<byte[]> keep) {
        try {
            keep.accept(Objects.requireNonNull(collect().savedState()));
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            LOG.debug("could not capture the state of child '{}' ahead of its stop", name, e);
        }
    }

    /** Reports a class of states that cannot be saved now, and not first when a node stops. */
    public void inspect() {
        String why = child.get() instanceof Stateful<?> stateful && services.codec() instanceof StateCodec codec
                ? codec.inspectOnce(stateful)
                : null;
        if (why != null) {
            LOG.error(
                    "the state of child '{}' and others of its type cannot be saved, and will be lost when they move: {}",
                    name,
                    why);
            link.stateNotCaptured(why);
        }
    }

    /**
     * Restores the newest state. If this version of the class cannot read it, the start fails, because a start without
     * state would overwrite the saved one, and the state from before a deployment can be weeks old.
     */
    private void restore(CapturedState kept, Stateful<?> stateful) throws Exception {
        try {
            refuseNewer(kept.newest(), stateful);
            KeptFields fields = new KeptFields(child.isDurable());
            CapturedState.restore(stateful, kept.newest(), kept.other() == null, services.codec(), fields);
            keptFields = fields.isEmpty() ? null : fields;
            otherState = kept.otherThan(stateful.stateVersion());
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            throw unreadable(e);
        }
    }

    /** Keeps a newer state from {@code upgradeState}, which was written before that version and would take it for an older one. */
    private void refuseNewer(byte[] state, Stateful<?> stateful) {
        int version = CapturedState.versionOf(state);
        if (version > stateful.stateVersion()) {
            throw new IllegalStateException("the state has version " + version + ", but "
                    + child.classOf(child.get()).getName() + " reads version " + stateful.stateVersion()
                    + "; to roll back, it needs a stateVersion above " + version);
        }
    }

    private ChildStateUnreadableException unreadable(Throwable cause) {
        String why = FailureText.summaryOf(cause);
        link.stateUnreadable(why + "; the child does not start, and its saved state is kept");
        return new ChildStateUnreadableException(
                "child '" + name + "' does not start here, because its saved state cannot be read: " + why
                        + ". The state is kept, and the child continues from it on a node whose class can read it. To"
                        + " convert or discard the state, raise stateVersion and override upgradeState, or terminate the child",
                cause);
    }

    /**
     * Captures the state for the next instance. Returns null when the child has no state or the capture fails. After a
     * failure, the next instance continues from the last checkpoint.
     */
    public byte @Nullable [] capture() {
        if (child.isDisposed() || !(child.get() instanceof Stateful)) {
            return null;
        }
        try {
            pruneReceipts();
            return collect().savedState();
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            LOG.warn("could not capture the state of child '{}'; it continues from its last checkpoint", name, e);
            link.stateNotCaptured(FailureText.summaryOf(e));
            return null;
        }
    }

    /**
     * Prepares the call of {@code mergeState} with the state of another instance, after a network split. Null when there is
     * nothing to merge. If the state cannot be read, this is reported and the state is ignored.
     */
    public @Nullable Runnable merging(byte[] other, byte @Nullable [] common) {
        if (!(child.get() instanceof Stateful<?> stateful)) {
            return null;
        }
        if (Receipts.areIn(other)) {
            return null; // its unsaved calls are repeated, and would count twice
        }
        try {
            refuseNewer(CapturedState.of(other).newest(), stateful);
            keptFields = keptFields != null ? keptFields : new KeptFields(child.isDurable());
            return CapturedState.merging(stateful, other, Receipts.stateIn(common), services.codec(), keptFields);
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            String why = FailureText.summaryOf(e)
                    + "; this state of another instance, which ran during a network split, is ignored";
            link.stateUnreadable(why);
            return null;
        }
    }

    /** The state and the receipts. Receipts that expire are no reason for a write, so they go with the next change. */
    public ChildChange collect() {
        byte[] state = withoutReceipts();
        if (!Arrays.equals(state, last)) {
            pruneReceipts();
            settleReceipts();
        }
        last = child.isDurable() ? state : null;
        return withReceipts(state);
    }

    /** The receipts as they are now, with a state that was captured earlier. */
    public ChildChange withReceipts(byte[] state) {
        return ChildChange.ofState(state.length == 0 ? null : state, onlyReceipts());
    }

    /** Can be called on any thread. */
    public void stored(byte[] frame) {
        storedReceipts.set(frame);
    }

    /** Lets the receipts leave the record whose rows are confirmed. That is no reason for a write, so it is called before one. */
    public void settleReceipts() {
        if (receipts == null) {
            return;
        }
        byte[] stored = storedReceipts.getAndSet(null);
        if (stored != null) {
            receipts.wereSaved(stored);
        }
        receipts.dropThoseWithRows();
    }

    private void pruneReceipts() {
        if (receipts != null) {
            receipts.prune(services.time().receiptMillis());
        }
    }

    /** Empty for a transactional child that is not stateful. */
    @SuppressWarnings("ReferenceEquality") // equals may be the application's, and costs as much as the encoding
    private byte[] withoutReceipts() {
        if (!(child.get() instanceof Stateful<?> stateful)) {
            return new byte[0];
        }
        Object value = CapturedState.valueOf(stateful);
        if (frozen != null && frozen.value == value && keptFields == null) {
            return frozen.state;
        }
        byte[] newest = CapturedState.encodeChecked(
                stateful,
                value,
                services.codec(),
                keptFields,
                encoded -> encoded.length > services.limits().state()
                        || (last != null && Arrays.equals(last, withOther(encoded))));
        byte[] state = withOther(services.limits().checkState(name, newest));
        frozen = child.isDurable() && StateCopies.isFrozen(value, newest.length) ? new Frozen(value, state) : null;
        return state;
    }

    public byte @Nullable [] lastOrCurrent() {
        return last != null ? last : current();
    }

    /** For a comparison; null when the state cannot be captured, as may be the case before the first message. */
    public byte @Nullable [] current() {
        try {
            return withoutReceipts();
        } catch (Throwable e) {
            ending.reportIfFatal(e);
            return null;
        }
    }

    private byte[] withOther(byte[] newest) {
        return new CapturedState(newest, otherState).toBytes(services.limits().state());
    }
}
