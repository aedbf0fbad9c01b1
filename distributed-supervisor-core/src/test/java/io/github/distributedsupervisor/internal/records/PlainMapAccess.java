package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import java.util.concurrent.CompletionStage;

/** Calls the public methods of a map, which can be a simulated one. */
public final class PlainMapAccess implements MapAccess {

    @Override
    public CompletionStage<Answer> read(IMap<String, ?> map, String key) {
        return map.getAsync(key).thenApply(value -> () -> value);
    }

    @Override
    public <V> CompletionStage<Answer> change(
            IMap<String, V> map, String key, EntryProcessor<String, V, ?> change, int bytes) {
        return map.submitToKey(key, change).thenApply(value -> () -> value);
    }
}
