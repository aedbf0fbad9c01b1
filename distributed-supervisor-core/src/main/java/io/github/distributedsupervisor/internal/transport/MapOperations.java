package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.map.impl.operation.GetOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.proxy.MapProxyImpl;
import com.hazelcast.spi.impl.NodeEngine;
import io.github.distributedsupervisor.internal.records.MapAccess;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Invokes the operations behind the asynchronous methods of {@link IMap}. These methods complete their futures on
 * Hazelcast's default executor, which creates a thread for each answer on a machine with two processors.
 *
 * <p>The calls of the control thread wait until it has finished the tasks that are in its queue. Then the calls for one
 * partition are sent as one operation. The calls of other threads are sent at once.
 */
public final class MapOperations implements MapAccess {

    private static final int MOST_ENTRIES = 128;
    private static final int MOST_BYTES = 64 << 10;

    private final Executor control;
    private final BooleanSupplier isControl;

    /** The batches that accept more calls. Control thread only. */
    private final Map<Target, Batch> open = new HashMap<>();

    private record Target(String map, int partition, boolean changes) {}

    /** @param change null for a read */
    private record Call(String key, @Nullable EntryProcessor<String, ?, ?> change, CompletableFuture<Answer> answer) {}

    /** @param isControl tells whether the current thread is the control thread */
    public MapOperations(Executor control, BooleanSupplier isControl) {
        this.control = control;
        this.isControl = isControl;
    }

    @Override
    public CompletionStage<Answer> read(IMap<String, ?> map, String key) {
        return add((MapProxyImpl<?, ?>) map, new Call(key, null, new CompletableFuture<>()), 0);
    }

    @Override
    public <V> CompletionStage<Answer> change(
            IMap<String, V> map, String key, EntryProcessor<String, V, ?> change, int bytes) {
        return add((MapProxyImpl<?, ?>) map, new Call(key, change, new CompletableFuture<>()), bytes);
    }

    private CompletionStage<Answer> add(MapProxyImpl<?, ?> map, Call call, int bytes) {
        NodeEngine engine = map.getNodeEngine();
        Data key = engine.getSerializationService().toData(call.key(), map.getPartitionStrategy());
        Target target =
                new Target(map.getName(), engine.getPartitionService().getPartitionId(key), call.change() != null);
        if (!isControl.getAsBoolean()) {
            new Batch(engine, target, key, call, bytes).send();
        } else if (!open.containsKey(target) || !open.get(target).add(key, call, bytes)) {
            Batch batch = new Batch(engine, target, key, call, bytes);
            open.put(target, batch);
            control.execute(() -> {
                open.remove(target, batch);
                batch.send();
            });
        }
        return call.answer();
    }

    /** The calls that are sent as one operation. */
    private static final class Batch {

        private final NodeEngine engine;
        private final Target target;
        private final Map<Data, Call> calls = new LinkedHashMap<>();
        private int bytes;

        Batch(NodeEngine engine, Target target, Data key, Call first, int bytes) {
            this.engine = engine;
            this.target = target;
            this.bytes = bytes;
            calls.put(key, first);
        }

        /** Returns false when the batch is full, or has a call for this key. */
        boolean add(Data key, Call call, int more) {
            boolean added =
                    calls.size() < MOST_ENTRIES && bytes + more <= MOST_BYTES && calls.putIfAbsent(key, call) == null;
            bytes += added ? more : 0;
            return added;
        }

        /**
         * A change fails when a backup has not confirmed it. This is set for each operation, because the property that
         * sets it for the whole member also lets the merge of a split cluster fail.
         */
        void send() {
            try {

                engine.getOperationService()
                        .createInvocationBuilder(MapService.SERVICE_NAME, operation(), target.partition())
                        .setFailOnIndeterminateOperationState(true)
                        .setResultDeserialized(false)
                        .setAsync()
                        .invoke()
                        .whenCompleteAsync(this::answer, Runnable::run);
            } catch (RuntimeException e) {
                answer(null, e);
            }
        }

        private MapOperation operation() {
            if (calls.size() > 1) {
                return target.changes()
                        ? new ChangeEntriesOperation(target.map(), calls.keySet(), changes())
                        : new GetAllOperation(target.map(), List.copyOf(calls.keySet()));
            }
            Map.Entry<Data, Call> only = calls.entrySet().iterator().next();
            return target.changes()
                    ? new EntryOperation(
                            target.map(), only.getKey(), only.getValue().change())
                    : new GetOperation(target.map(), only.getKey());
        }

        private Map<String, EntryProcessor<String, ?, ?>> changes() {
            Map<String, EntryProcessor<String, ?, ?>> changes = new HashMap<>();
            calls.values().forEach(call -> changes.put(call.key(), Objects.requireNonNull(call.change())));
            return changes;
        }

        private void answer(@Nullable Object result, @Nullable Throwable failure) {
            if (failure != null) {
                calls.values().forEach(call -> call.answer().completeExceptionally(failure));
            } else if (calls.size() == 1) {
                calls.values().forEach(call -> call.answer().complete(() -> engine.toObject(result)));
            } else {
                Map<Data, Data> results = new HashMap<>();
                MapEntries entries = engine.toObject(result);
                for (int i = 0; i < entries.size(); i++) {
                    results.put(entries.getKey(i), entries.getValue(i));
                }
                calls.forEach((key, call) -> call.answer().complete(() -> engine.toObject(results.get(key))));
            }
        }
    }
}
