package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.Stateful;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A child of one version of an application, whose state is restored and captured as a node does it. */
final class HeldState implements Stateful<Object> {

    Object state;
    int stateVersion = 1;

    private final Versions version;
    private final KeptFields kept;

    HeldState(Versions version, Object state, boolean durable) {
        this.version = version;
        this.state = state;
        this.kept = new KeptFields(durable);
    }

    static byte[] saved(Versions version, Object state) {
        return new HeldState(version, state, true).save();
    }

    static HeldState restored(Versions version, byte[] saved) {
        return new HeldState(version, "none", true).restore(saved);
    }

    HeldState restore(byte[] saved) {
        CapturedState.restore(this, saved, true, version.codec(), kept);
        return this;
    }

    void merge(byte[] other) {
        CapturedState.merging(this, other, null, version.codec(), kept).run();
    }

    byte[] save() {
        return CapturedState.captureChecked(this, version.codec(), kept, bytes -> false);
    }

    @Override
    public Object captureState() {
        return state;
    }

    @Override
    public void restoreState(Object saved) {
        state = saved;
    }

    @Override
    public int stateVersion() {
        return stateVersion;
    }

    @Override
    public Object upgradeState(Object old, int from) {
        return version.<UnaryOperator<Object>>get("upgrade").apply(old);
    }

    @Override
    public void mergeState(Object other, @Nullable Object common) {
        state = new ArrayList<>(List.of(state, other));
    }
}
