package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.spi.impl.operationservice.CallStatus;
import com.hazelcast.spi.impl.operationservice.Offload;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationService;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;

/** The cheapest request that another thread answers. It returns the bytes that it gets. */
public final class EchoOperation extends Operation {

    private static final ExecutorService ANSWERING = Executors.newFixedThreadPool(2, task -> {
        Thread thread = new Thread(task, "echo");
        thread.setDaemon(true);
        return thread;
    });

    private byte[] value = new byte[0];

    /** For deserialization. */
    public EchoOperation() {}

    private EchoOperation(byte[] value) {
        this.value = value;
    }

    /** Returns a function that sends an operation with so many bytes to the other member of a cluster of two. */
    static LongFunction<CompletionStage<?>> toOtherMember(HazelcastInstance hazelcast, int bytes) {
        OperationService operations = Util.getNodeEngine(hazelcast).getOperationService();
        Address other = hazelcast.getCluster().getMembers().stream()
                .filter(member -> !member.localMember())
                .findFirst()
                .orElseThrow()
                .getAddress();
        return number -> operations
                .createInvocationBuilder("hz:impl:mapService", new EchoOperation(new byte[bytes]), other)
                .invoke();
    }

    @Override
    public CallStatus call() {
        return new Offload(this) {
            @Override
            public void start() {
                ANSWERING.execute(() -> sendResponse(value));
            }
        };
    }

    @Override
    protected void writeInternal(ObjectDataOutput out) throws IOException {
        out.writeByteArray(value);
    }

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        value = Objects.requireNonNull(in.readByteArray());
    }
}
