package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.merge.MergingEntry;
import org.junit.jupiter.api.Test;

/** Shows that an unreadable value does not stop a merge, which would lose the other records. */
class RecordMergePolicyTest {

    private static final String NAME = TestRecords.SPEC.name();

    private final MergingEntry<String, RecordValue> good = new Entry(new RecordValue(TestRecords.created(1)));
    private final MergingEntry<String, RecordValue> bad = new Entry(null);

    /** An entry. It cannot be read when its value is null. */
    @SuppressWarnings({"deprecation", "serial"}) // getDeserializedValue is deprecated, but still abstract
    private record Entry(RecordValue value) implements MergingEntry<String, RecordValue> {
        @Override
        public String getKey() {
            return NAME;
        }

        @Override
        public Object getRawKey() {
            return NAME;
        }

        @Override
        public Object getRawValue() {
            return this;
        }

        @Override
        public RecordValue getDeserializedValue() {
            return getValue();
        }

        @Override
        public RecordValue getValue() {
            if (value == null) {
                throw new HazelcastSerializationException("unknown class");
            }
            return value;
        }
    }

    @Test
    void keepsUnreadableValueOfOneSide() {
        assertThat(new RecordMergePolicy().merge(bad, null)).isSameAs(bad);
    }

    @Test
    void largerSideWinsWhenOneIsUnreadable() {
        assertThat(new RecordMergePolicy().merge(bad, good)).isSameAs(good);
        assertThat(new RecordMergePolicy().merge(good, bad)).isSameAs(bad);
    }
}
