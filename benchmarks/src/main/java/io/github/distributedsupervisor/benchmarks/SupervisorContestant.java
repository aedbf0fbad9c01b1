package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** Children of this library. */
final class SupervisorContestant implements Contestant {

    private final HazelcastInstance hazelcast;
    private final DistributedSupervisor supervisor;

    SupervisorContestant(HazelcastInstance hazelcast, DistributedSupervisor supervisor) {
        this.hazelcast = hazelcast;
        this.supervisor = supervisor;
    }

    /** Each process has its own lock files, so a failover waits for the lease, as it does between machines. */
    static SupervisorContestant inMemory() {
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config());
        return new SupervisorContestant(
                hazelcast,
                DistributedSupervisor.builder(hazelcast)
                        .childType(EchoChild.class)
                        .lockDirectory(Path.of(
                                "target",
                                "locks",
                                hazelcast.getLocalEndpoint().getUuid().toString()))
                        .startTimeout(Duration.ofMinutes(3))
                        .build());
    }

    DistributedSupervisor supervisor() {
        return supervisor;
    }

    @Override
    public void awaitNodes(int nodes) throws InterruptedException {
        while (supervisor.nodes().size() != nodes
                || !hazelcast.getPartitionService().isClusterSafe()) {
            Thread.sleep(100);
        }
    }

    @Override
    public LongFunction<CompletionStage<?>> calls(boolean remote) {
        List<String> names = calledNames(remote);
        start(names);
        return number -> supervisor.callAsync(names.get((int) (number % OBJECTS)), Quote.any(number));
    }

    @Override
    public LongConsumer blocking(LongFunction<CompletionStage<?>> calls, boolean remote) {
        List<String> names = calledNames(remote);
        return number -> supervisor.call(names.get((int) (number % OBJECTS)), Quote.any(number));
    }

    private List<String> calledNames(boolean remote) {
        return IntStream.range(0, Integer.MAX_VALUE)
                .mapToObj(i -> "echo-" + i)
                .filter(name -> supervisor.isMine(name) != remote)
                .limit(OBJECTS)
                .toList();
    }

    @Override
    public void start(List<String> names) {
        Rounds.startAll(
                supervisor,
                names.stream()
                        .map(name -> ChildSpec.of(EchoChild.class).name(name))
                        .toList());
    }
}
