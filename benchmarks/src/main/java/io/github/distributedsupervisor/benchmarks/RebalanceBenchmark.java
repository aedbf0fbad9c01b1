package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.PartitionService;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.List;
import java.util.stream.IntStream;

/** Lets a second process join, and prints how long it takes until half of the children have moved there. */
public final class RebalanceBenchmark {

    private static final int CHILDREN = 20_000;

    private RebalanceBenchmark() {}

    /** A child whose state is a {@link Quote}. */
    @SupervisedChild("last-quote")
    public static final class LastQuote extends EchoChild implements Stateful<Quote> {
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

    /** Takes no arguments. The program itself starts the other process, with {@code host}. */
    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6161));
        DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
                .childType(LastQuote.class)
                .build();
        if (HostProcess.is(arguments)) {
            HostProcess.serve();
        }
        List<String> names =
                IntStream.range(0, CHILDREN).mapToObj(i -> "child-" + i).toList();
        supervisor.startChildren(names.stream()
                .map(name -> ChildSpec.of(LastQuote.class).name(name))
                .toList());
        HostProcess other = HostProcess.start(RebalanceBenchmark.class);
        while (other.running() == 0) {
            Thread.sleep(50);
        }
        long begin = System.nanoTime();
        PartitionService partitions = hazelcast.getPartitionService();
        long moves = names.stream()
                .filter(name -> !partitions.getPartition(name).getOwner().localMember())
                .count();
        while (other.running() < moves) {
            Thread.sleep(50);
        }
        Figures.print("10,000 children move to a new node, seconds", (System.nanoTime() - begin) / 1e9);
        HostProcess.end();
    }
}
