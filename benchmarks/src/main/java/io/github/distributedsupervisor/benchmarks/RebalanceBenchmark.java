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

/**
 * Lets a second process join, so that half of 20,000 children move there with their states. Prints the moves per second,
 * from the first arrival to the last.
 */
public final class RebalanceBenchmark {

    private static final int CHILDREN = 20_000;

    /** Almost half. Until Hazelcast has moved the partitions, the share of the new process seems to be less. */
    private static final int LEAST_MOVES = CHILDREN * 45 / 100;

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
        Rounds.startAll(
                supervisor,
                names.stream()
                        .map(name -> ChildSpec.of(LastQuote.class).name(name))
                        .toList());
        HostProcess other = HostProcess.start(RebalanceBenchmark.class);
        while (other.running() == 0) {
            Thread.sleep(50);
        }
        long begin = System.nanoTime();
        while (other.running() < Math.max(LEAST_MOVES, CHILDREN - own(hazelcast, names))) {
            Thread.sleep(100);
        }
        Figures.print("a node joins: moves/s", other.running() * 1e9 / (System.nanoTime() - begin));
        HostProcess.end();
    }

    /** How many of the names belong to this process: about half, once Hazelcast has moved the partitions. */
    private static long own(HazelcastInstance hazelcast, List<String> names) {
        PartitionService partitions = hazelcast.getPartitionService();
        return names.stream()
                .filter(name -> partitions.getPartition(name).getOwner().localMember())
                .count();
    }
}
