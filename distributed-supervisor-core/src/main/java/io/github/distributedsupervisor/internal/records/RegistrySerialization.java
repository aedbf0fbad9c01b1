package io.github.distributedsupervisor.internal.records;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import org.jspecify.annotations.Nullable;

/** The class ids of the objects that the registry stores and sends. Never reuse an id. */
public final class RegistrySerialization {

    /** The factory id of the whole library. The ids of the transport package start at 100. */
    public static final int FACTORY_ID = -0x44535650;

    static final int RECORD = 1;
    static final int COMPARE_AND_SET = 2;
    static final int REPLACE = 3;
    static final int OUTCOME = 4;
    // 5 is no longer used
    static final int CLAIM_NODE_EVENT = 6;
    static final int SUSPECTS_ONLY = 7;
    static final int MERGE_POLICY = 8;

    private RegistrySerialization() {}

    /** An object of this library that is stored or sent. */
    public interface Numbered extends IdentifiedDataSerializable {
        @Override
        default int getFactoryId() {
            return FACTORY_ID;
        }
    }

    /** Whether a failure means that a member does not have the classes of this library. */
    public static boolean isOfForeignMember(@Nullable Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof HazelcastSerializationException
                    && String.valueOf(each.getMessage()).endsWith(": " + FACTORY_ID)) {
                return true;
            }
        }
        return false;
    }

    /** Creates an empty object for a class id. Returns null for an id of another package. */
    public static @Nullable IdentifiedDataSerializable create(int classId) {
        return switch (classId) {
            case RECORD -> new RecordValue();
            case COMPARE_AND_SET -> new CompareAndSet();
            case REPLACE -> new CompareAndSet.Replace();
            case OUTCOME -> new Outcome();
            case CLAIM_NODE_EVENT -> new ClaimNodeEvent();
            case SUSPECTS_ONLY -> new PoisonSuspectsFilter();
            case MERGE_POLICY -> new RecordMergePolicy();
            default -> null;
        };
    }
}
