package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Reads and changes single entries of a Hazelcast map. The methods do not block. An answer may never arrive. */
public interface MapAccess {

    CompletionStage<Answer> read(IMap<String, ?> map, String key);

    /**
     * Runs a processor on an entry. Fails when a backup has not confirmed the change.
     *
     * @param bytes the estimated size of the processor
     */
    <V> CompletionStage<Answer> change(IMap<String, V> map, String key, EntryProcessor<String, V, ?> change, int bytes);

    /** A value, or the result of a processor. */
    interface Answer {

        /** Deserializes the answer on the calling thread. */
        @Nullable
        Object get();
    }
}
