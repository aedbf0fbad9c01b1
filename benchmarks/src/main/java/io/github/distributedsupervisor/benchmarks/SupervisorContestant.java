package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Children of this library. */
final class SupervisorContestant implements Contestant {

    private final DistributedSupervisor supervisor;
    private final List<String> remote = new ArrayList<>();
    private final List<String> local = new ArrayList<>();

    SupervisorContestant(HazelcastInstance hazelcast) {
        supervisor = DistributedSupervisor.builder(hazelcast)
                .childType(EchoChild.class)
                .build();
    }

    /** Waits for the other process, and starts the children that are called. */
    void startChildren() throws InterruptedException {
        while (supervisor.nodes().size() < 2) {
            Thread.sleep(50);
        }
        Thread.sleep(3_000); // until the partitions have moved
        for (int i = 0; remote.size() < OBJECTS || local.size() < OBJECTS; i++) {
            String name = "echo-" + i;
            List<String> names = supervisor.isMine(name) ? local : remote;
            if (names.size() < OBJECTS) {
                supervisor.startChild(ChildSpec.of(EchoChild.class).name(name));
                names.add(name);
            }
        }
    }

    @Override
    public CompletionStage<?> call(boolean toOther, long number) {
        List<String> names = toOther ? remote : local;
        return supervisor.callAsync(names.get((int) (number % OBJECTS)), Quote.any(number));
    }

    @Override
    public CompletionStage<?> call(String name) {
        return supervisor.callAsync(name, Quote.any(0));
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
