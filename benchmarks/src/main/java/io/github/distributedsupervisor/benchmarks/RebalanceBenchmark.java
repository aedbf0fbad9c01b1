package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.PartitionService;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Lets a second process join, and prints how long it takes until half of the children have moved there. */
public final class RebalanceBenchmark {

    private RebalanceBenchmark() {}

    /** A child whose state is a {@link Quote}. */
    public static final class LastQuote implements Child, Stateful<Quote> {
        private Quote quote = Quote.any(0);

        @Override
        public Quote captureState() {
            return quote;
        }

        @Override
        public void restoreState(Quote state) {
            quote = state;
        }
    }

    /** Argument: the number of children. The program itself starts the other process, with {@code host}. */
    public static void main(String[] arguments) throws Exception {
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6161));
        try {
            DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
                    .childType(LastQuote.class)
                    .build();
            if (HostProcess.is(arguments)) {
                HostProcess.serve();
            }
            run(
                    supervisor,
                    hazelcast.getPartitionService(),
                    arguments.length > 0 ? Integer.parseInt(arguments[0]) : 20_000);
        } finally {
            hazelcast.getLifecycleService().terminate();
        }
    }

    private static void run(DistributedSupervisor supervisor, PartitionService partitions, int children)
            throws Exception {
        List<String> names =
                IntStream.range(0, children).mapToObj(i -> "child-" + i).toList();
        supervisor.startChildren(names.stream()
                .map(name -> ChildSpec.of(LastQuote.class).name(name))
                .toList());
        HostProcess.start(RebalanceBenchmark.class); // ends with this process
        while (runningElsewhere(supervisor) == 0) {
            Thread.sleep(50);
        }
        long begin = System.nanoTime();
        long moves = names.stream()
                .filter(name -> !partitions.getPartition(name).getOwner().localMember())
                .count();
        while (runningElsewhere(supervisor) < moves) {
            Thread.sleep(200);
        }
        System.out.printf(
                Locale.ROOT,
                "BENCHMARK rebalance children=%d moves=%d seconds=%.1f%n",
                children,
                moves,
                (System.nanoTime() - begin) / 1e9);
    }

    private static long runningElsewhere(DistributedSupervisor supervisor) {
        ChildQuery running = ChildQuery.ALL.status(ChildStatus.RUNNING).limit(1);
        return supervisor.nodes().stream()
                .filter(node -> !node.local())
                .mapToLong(node -> supervisor
                        .operations()
                        .children(running.node(node.id()))
                        .total())
                .sum();
    }
}
