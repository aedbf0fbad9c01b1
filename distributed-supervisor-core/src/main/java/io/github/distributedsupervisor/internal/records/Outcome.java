package io.github.distributedsupervisor.internal.records;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The result of a {@link CompareAndSet}: whether the change was applied, and the current record. */
public final class Outcome implements RegistrySerialization.Numbered {

    private boolean applied;
    private @Nullable RecordValue current;
    /** Whether the store has the record. Not serialized, because the node that requested the change also saves it. */
    private boolean stored;
    /** Whether the answer arrived, which proves that the backups have the record. Not serialized. */
    private boolean backedUp = true;

    /** Whether a change that was not applied has certainly never been. Not serialized. */
    private boolean neverSent;

    Outcome() {}

    Outcome(boolean applied, @Nullable RecordValue current) {
        this.applied = applied;
        this.current = current;
    }

    public static Outcome of(boolean applied, @Nullable ChildRecord current) {
        return new Outcome(applied, current == null ? null : new RecordValue(current));
    }

    /** For a change that was refused before any attempt, so that no earlier attempt can have been applied. */
    public static Outcome neverSent(ChildRecord current) {
        Outcome outcome = of(false, current);
        outcome.neverSent = true;
        return outcome;
    }

    public boolean wasNeverSent() {
        return neverSent;
    }

    /** A copy that says whether the store has the record. */
    public Outcome stored(boolean inStore) {
        Outcome outcome = new Outcome(applied, current);
        outcome.stored = inStore;
        outcome.backedUp = backedUp;
        return outcome;
    }

    /** A copy for a change whose answer was lost, but which was found in the record. */
    public Outcome found() {
        Outcome outcome = stored(stored);
        outcome.backedUp = false;
        return outcome;
    }

    /** Whether the members that keep backups certainly have the record. */
    public boolean backedUp() {
        return backedUp;
    }

    /** Whether the store has the record. False also when there is no store. */
    public boolean stored() {
        return stored;
    }

    public boolean applied() {
        return applied;
    }

    /** The record after the change or, if it was not applied, the record that prevented it. */
    public @Nullable ChildRecord current() {
        return current == null ? null : current.content();
    }

    @Override
    public int getClassId() {
        return RegistrySerialization.OUTCOME;
    }

    @Override
    public void writeData(ObjectDataOutput out) throws IOException {
        out.writeBoolean(applied);
        out.writeObject(current);
    }

    @Override
    public void readData(ObjectDataInput in) throws IOException {
        applied = in.readBoolean();
        current = in.readObject();
    }
}
