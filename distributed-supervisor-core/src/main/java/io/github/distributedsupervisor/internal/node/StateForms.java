package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.StateNotReplacedException;
import io.github.distributedsupervisor.exception.StateNotReplacedException.Reason;
import io.github.distributedsupervisor.internal.codec.CapturedState;
import io.github.distributedsupervisor.internal.codec.KeptFields;
import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.ValueTree;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.StateNode;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the state in a record and the one that operators see. Runs user code.
 *
 * @param node the name of this node
 */
public record StateForms(ChildTypes types, SizeLimits limits, String node) {

    public SavedState describe(ChildRecord record, ChildStatus status) {
        String name = EntityName.readable(record.name());
        String version = versionOf(record);
        MessageCodec codec = types.codec();
        int stateVersion = 0;
        try {
            byte[] saved = ReceiptFrame.stateOf(record.state());
            if (saved == null) {
                return new SavedState(name, status, version, 0, null, null, whyUnreadable(record));
            }
            CapturedState captured = CapturedState.of(saved);
            stateVersion = CapturedState.versionOf(captured.newest());
            Decoded decoded = captured.inspect(codec);
            StateNode tree = ValueTree.of(decoded.value(), codec);
            if (decoded.problem() != null) { // the tree still names the fields that the classes lack
                Decoded known = captured.readInto(new KeptFields(/* durable= */ true), codec);
                decoded = known.problem() == null ? known : decoded;
            }
            return new SavedState(name, status, version, stateVersion, decoded.value(), tree, decoded.problem());
        } catch (RuntimeException | LinkageError e) {
            String problem = "node '" + node + "' can read nothing of this state: " + FailureText.summaryOf(e);
            return new SavedState(name, status, version, stateVersion, null, null, problem);
        }
    }

    private static @Nullable String whyUnreadable(ChildRecord record) {
        ChildFailure failure = record.history().lastFailure();
        return record.unreadable() && failure != null ? failure.message() : null;
    }

    private static String versionOf(ChildRecord record) {
        return record.changeId().toString();
    }

    /** Returns the record with another state, or refuses that. */
    public ChildRecord replaced(ChildRecord record, ChildStatus status, String version, Object state) {
        String name = record.name();
        boolean restsUnread = record.phase() == Phase.PASSIVE
                && FailedStarts.isUnreadable(record.history().lastFailure());
        if (record.phase() != Phase.QUARANTINED && !restsUnread) {
            String why = "it is " + status + ", and not in quarantine";
            throw refusal(name, Reason.NOT_QUARANTINED, why, null);
        }
        if (!versionOf(record).equals(version)) {
            throw changed(name);
        }
        return record.withReplacedState(checked(record, state));
    }

    /** Only an object of the child's class knows the version of its states, and whether it takes this one. */
    private byte[] checked(ChildRecord record, Object state) {
        InstanceMaker maker = types.makerOf(record.spec());
        Child child;
        try {
            child = maker.make();
        } catch (Exception e) {
            throw unfit(record, "this node cannot create the child to check the new state", e);
        }
        try {
            if (!(child instanceof Stateful<?> stateful)) {
                throw new IllegalStateException("the child is not Stateful");
            }
            ChildFactory factory = maker.factory();
            Class<?> type = factory == null ? child.getClass() : factory.classOf(child);
            return encode(record, stateful, state, ChildClass.of(type).durable());
        } catch (RuntimeException e) {
            throw unfit(
                    record, "it cannot continue from this " + state.getClass().getName(), e);
        } finally {
            maker.dispose(child);
        }
    }

    /** Like a save of the child, this keeps unknown fields, and the version that the state had before. */
    private byte[] encode(ChildRecord record, Stateful<?> stateful, Object state, boolean durable) {
        byte[] saved = ReceiptFrame.stateOf(record.state());
        CapturedState before = saved == null ? null : CapturedState.of(saved);
        KeptFields kept = new KeptFields(durable);
        if (before != null && CapturedState.versionOf(before.newest()) == stateful.stateVersion()) {
            before.keepUnknownFields(kept, types.codec());
        }
        byte[] newest = limits.checkState(record.name(), CapturedState.encode(stateful, state, types.codec(), kept));
        CapturedState.restore(stateful, newest, /* last= */ true, types.codec(), new KeptFields(durable));
        byte[] other = before == null ? null : before.otherThan(stateful.stateVersion());
        return new CapturedState(newest, other).toBytes(limits.state());
    }

    private StateNotReplacedException unfit(ChildRecord record, String why, Exception cause) {
        return refusal(record.name(), Reason.UNFIT, why + ": " + FailureText.summaryOf(cause), cause);
    }

    StateNotReplacedException changed(String name) {
        return refusal(name, Reason.CHANGED, "it has changed since that version was read. Read its state again", null);
    }

    private StateNotReplacedException refusal(String name, Reason reason, String why, @Nullable Exception cause) {
        return new StateNotReplacedException(
                "node '" + node + "' has not replaced the state of child '" + EntityName.readable(name) + "', because "
                        + why,
                reason,
                cause);
    }
}
