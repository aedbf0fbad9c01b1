package io.github.distributedsupervisor.internal.records;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.records.WireValues.Input;
import java.io.IOException;
import java.util.Collections;
import java.util.Map.Entry;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a record if nobody else has changed it since the caller read it. Records are changed only in this way.
 *
 * <ul>
 *   <li>The record must have the expected revision and the expected change id. The revision alone is not enough,
 *       because the sides of a split cluster count revisions independently.
 *   <li>A repeated call recognizes its own change by the change id.
 *   <li>Backups do not repeat the comparison; they get the new value through {@link Replace}.
 *   <li>The caller can name members that the owner of the record must see, and members that it must not see. So a
 *       change is not applied if it arrives after a member has left, or if its sender did not know of a new member yet.
 * </ul>
 */
final class CompareAndSet
        implements EntryProcessor<String, RecordValue, Outcome>,
                RegistrySerialization.Numbered,
                HazelcastInstanceAware {

    /** The expected revision when there must be no record. */
    private static final long ABSENT = -1;

    private long expectedRevision;
    private @Nullable UUID expectedChange;
    private @Nullable RecordValue update;
    private Set<UUID> present = Set.of();
    private Set<UUID> absent = Set.of();
    private transient @Nullable Replace effect;
    private transient @Nullable HazelcastInstance hazelcast;

    CompareAndSet() {}

    /** @param update null to delete the record */
    CompareAndSet(@Nullable ChildRecord expected, @Nullable ChildRecord update) {
        this(expected, update, Condition.NONE);
    }

    CompareAndSet(@Nullable ChildRecord expected, @Nullable ChildRecord update, Condition condition) {
        this.expectedRevision = expected == null ? ABSENT : expected.revision();
        this.expectedChange = expected == null ? null : expected.changeId();
        this.update = update == null ? null : new RecordValue(update);
        this.present = idsOf(condition.present());
        this.absent = idsOf(condition.absent());
    }

    private static Set<UUID> idsOf(Set<String> members) {
        return members.isEmpty()
                ? Set.of()
                : members.stream().map(UUID::fromString).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcastInstance) {
        this.hazelcast = hazelcastInstance;
    }

    @Override
    public Outcome process(Entry<String, RecordValue> entry) {
        ChildRecord wanted = update == null ? null : update.content();
        ChildRecord current = RecordValue.read(entry);
        if (current != null && wanted != null && current.changeId().equals(wanted.changeId())) {
            effect = new Replace(new RecordValue(current));
            return Outcome.of(true, current);
        }
        long revision = current == null ? ABSENT : current.revision();
        boolean expected = revision == expectedRevision
                && (current == null || current.changeId().equals(expectedChange));
        if (!expected || !meetsCondition()) {
            return Outcome.of(false, current);
        }
        RecordValue next = wanted == null ? null : new RecordValue(written());
        entry.setValue(next);
        if (wanted != null && (current == null || !wanted.continuesRunOf(current))) {
            RegistryMap.changed(hazelcast, wanted.name());
        }
        effect = new Replace(next);
        return new Outcome(true, null);
    }

    /** Adds the written record to an answer. The owner does not send it back, because its state can be large. */
    Outcome complete(Outcome answer) {
        return answer.applied() && answer.current() == null ? Outcome.of(true, written()) : answer;
    }

    private ChildRecord written() {
        return resultOf(expectedRevision, Objects.requireNonNull(update).content());
    }

    /** The record that a change writes if it is applied. */
    static ChildRecord resultOf(long expectedRevision, ChildRecord wanted) {
        return wanted.withRevision(Math.max(expectedRevision, wanted.revision()) + 1);
    }

    private boolean meetsCondition() {
        if (present.isEmpty() && absent.isEmpty()) {
            return true;
        }
        Set<UUID> members = Objects.requireNonNull(hazelcast).getCluster().getMembers().stream()
                .map(Member::getUuid)
                .collect(Collectors.toSet());
        return members.containsAll(present) && Collections.disjoint(members, absent);
    }

    @Override
    public @Nullable EntryProcessor<String, RecordValue, Outcome> getBackupProcessor() {
        return effect;
    }

    @Override
    public int getClassId() {
        return RegistrySerialization.COMPARE_AND_SET;
    }

    @Override
    public void writeData(ObjectDataOutput out) throws IOException {
        out.writeLong(expectedRevision);
        if (expectedChange != null) {
            WireValues.writeId(expectedChange, out);
        }
        out.writeObject(update);
        writeIds(present, out);
        writeIds(absent, out);
    }

    /** Does not depend on the version of the record, so that no node can misread a condition as empty. */
    private static void writeIds(Set<UUID> ids, ObjectDataOutput out) throws IOException {
        out.writeInt(ids.size());
        for (UUID id : ids) {
            WireValues.writeId(id, out);
        }
    }

    @Override
    public void readData(ObjectDataInput in) throws IOException {
        Input values = new Input(in, RecordFormat.FIXED_WIDTH);
        expectedRevision = in.readLong();
        expectedChange = expectedRevision == ABSENT ? null : values.readId();
        update = RecordValue.complete(in.readObject());
        present = Set.copyOf(values.readAll(Input::readId));
        absent = Set.copyOf(values.readAll(Input::readId));
    }

    /** Applies a change on a backup: sets the value that the owner of the record has set. */
    static final class Replace implements EntryProcessor<String, RecordValue, Outcome>, RegistrySerialization.Numbered {

        private @Nullable RecordValue value;

        Replace() {}

        Replace(@Nullable RecordValue value) {
            this.value = value;
        }

        @Override
        public @Nullable Outcome process(Entry<String, RecordValue> entry) {
            entry.setValue(value);
            return null;
        }

        @Override
        public int getClassId() {
            return RegistrySerialization.REPLACE;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeObject(value);
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            value = RecordValue.complete(in.readObject());
        }
    }
}
