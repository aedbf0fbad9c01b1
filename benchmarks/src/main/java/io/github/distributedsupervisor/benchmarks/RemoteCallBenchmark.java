package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * Compares calls to children on another node with raw Hazelcast operations, in alternating rounds. Two JVMs of one
 * machine exchange eight bytes with each call, and 500 calls are in flight. Prints the medians.
 */
public final class RemoteCallBenchmark {

    private static final int CHILDREN = 16;
    private static final int ROUNDS = 41;
    private static final int WARM_UP_ROUNDS = 12;

    private RemoteCallBenchmark() {}

    /** Takes no arguments. The program itself starts the other process, with {@code host}. */
    public static void main(String[] arguments) throws Exception {
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6101));
        DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
                .childType(EchoChild.class)
                .build();
        if (HostProcess.is(arguments)) {
            HostProcess.serve();
        }
        HostProcess host = HostProcess.start(RemoteCallBenchmark.class);
        try {
            compare(hazelcast, supervisor);
        } finally {
            host.kill();
            supervisor.close();
            hazelcast.getLifecycleService().terminate();
        }
    }

    private static void compare(HazelcastInstance hazelcast, DistributedSupervisor supervisor) throws Exception {
        List<String> names = remoteChildren(supervisor);
        LongFunction<CompletionStage<?>> raw = EchoOperation.toOtherMember(hazelcast, Long.BYTES);
        LongFunction<CompletionStage<?>> call = i -> supervisor.callAsync(names.get((int) (i % CHILDREN)), i);
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            Rounds.perSecond(raw);
            Rounds.perSecond(call);
        }
        List<Double> raws = new ArrayList<>();
        List<Double> calls = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            raws.add(Rounds.perSecond(raw));
            calls.add(Rounds.perSecond(call));
        }
        System.out.printf(
                Locale.ROOT,
                "BENCHMARK remote-call calls_per_s=%.0f raw_operations_per_s=%.0f ratio=%.2f%n",
                Rounds.median(calls),
                Rounds.median(raws),
                Figures.ratio(calls, raws));
    }

    static List<String> remoteChildren(DistributedSupervisor supervisor) throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (int i = 0; names.size() < CHILDREN; i++) {
            String name = "echo-" + i;
            if (supervisor.nodes().size() < 2 || supervisor.isMine(name)) {
                Thread.sleep(10);
                continue;
            }
            supervisor.startChild(ChildSpec.of(EchoChild.class).name(name));
            names.add(name);
        }
        return names;
    }
}
