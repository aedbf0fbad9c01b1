package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.internal.serialization.DataSerializerHook;
import com.hazelcast.nio.serialization.DataSerializableFactory;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import java.util.ArrayList;
import java.util.HashMap;

/** Creates the objects that nodes send to each other. Hazelcast finds this class through {@code META-INF/services}. */
public final class MessagingSerializerHook implements DataSerializerHook {

    // 100 and 104 are used up
    static final int NODE_REQUEST = 101;
    static final int REPLY = 102;
    static final int NODE_REPLY = 103;
    static final int CHANGE_ENTRIES = 105;
    static final int BY_KEY = 106;
    static final int BATCH = 107;
    static final int REPLIES = 108;

    @Override
    public int getFactoryId() {
        return RegistrySerialization.FACTORY_ID;
    }

    @Override
    public DataSerializableFactory createFactory() {
        return MessagingSerializerHook::create;
    }

    private static IdentifiedDataSerializable create(int classId) {
        IdentifiedDataSerializable ofRegistry = RegistrySerialization.create(classId);
        if (ofRegistry != null) {
            return ofRegistry;
        }
        return switch (classId) {
            case NODE_REQUEST -> new NodeRequestOperation();
            case REPLY -> new WireReply();
            case NODE_REPLY -> new WireNodeReply();
            case CHANGE_ENTRIES -> new ChangeEntriesOperation();
            case BY_KEY -> new ChangeEntriesOperation.ByKey(new HashMap<>());
            case BATCH -> new BatchOperation();
            case REPLIES -> new BatchOperation.Replies(new ArrayList<>());
            default ->
                throw new IllegalArgumentException(
                        "unknown class id " + classId + ": another version of distributed-supervisor sent it");
        };
    }
}
