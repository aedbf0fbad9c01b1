package io.github.distributedsupervisor.benchmarks;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Entities of Pekko Cluster Sharding, set up as its manual advises: the typed API, Jackson CBOR, the split brain
 * resolver, ten shards for each node, and no shard before all nodes are up.
 */
final class PekkoContestant implements Contestant {

    /** Pekko saves the starts that wait together. More would overflow the queue of its remoting. */
    private static final int STARTS_IN_FLIGHT = 2_000;

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final EntityTypeKey<Request> ECHO = EntityTypeKey.create(Request.class, "echo");

    final ActorSystem<Void> system;
    private final ClusterSharding sharding;

    /** Marks the classes that Jackson serializes. */
    public interface Message {}

    /** A call. The entity sends the quote back to {@code replyTo}. */
    public record Request(Quote quote, ActorRef<Answer> replyTo) implements Message {}

    /** An answer with the quote of the call, and the id of the process that sent it. */
    public record Answer(Quote quote, long process) implements Message {}

    /**
     * @param remembers whether an entity starts again after the loss of its node, as a child does. Like a supervisor
     *     without a store, Pekko then keeps the names in the memory of several nodes and writes nothing to a disk
     */
    PekkoContestant(int nodes, boolean remembers) {
        this(nodes, remembers, ConfigFactory.empty());
    }

    PekkoContestant(int nodes, boolean remembers, Config more) {
        Config config = ConfigFactory.parseString("""
                pekko {
                  loglevel = OFF
                  stdout-loglevel = OFF
                  actor.provider = cluster
                  actor.serialization-bindings { "%s" = jackson-cbor }
                  remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                  cluster {
                    seed-nodes = ["pekko://benchmark@127.0.0.1:%d"]
                    downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                    min-nr-of-members = %d
                    sharding {
                      number-of-shards = %d
                      rebalance-interval = 1h # so that local entities stay local
                      passivation.strategy = none
                      remember-entities = %s
                      distributed-data.durable.keys = []
                    }
                  }
                }
                """.formatted(
                                Message.class.getName(),
                                Loopback.ownPort(),
                                Loopback.firstPort(),
                                nodes,
                                Integer.getInteger("pekko.shards", 10 * nodes),
                                remembers))
                .withFallback(ConfigFactory.load());
        system = ActorSystem.create(Behaviors.empty(), "benchmark", more.withFallback(config));
        sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(ECHO, context -> echo()));
    }

    static Behavior<Request> echo() {
        long process = ProcessHandle.current().pid();
        return Behaviors.receiveMessage(request -> {
            request.replyTo().tell(new Answer(request.quote(), process));
            return Behaviors.same();
        });
    }

    @Override
    public void awaitNodes(int nodes) throws InterruptedException {
        Cluster cluster = Cluster.get(system);
        while (cluster.state().members().count(member -> member.status().equals(MemberStatus.up())) != nodes) {
            Thread.sleep(100);
        }
    }

    @Override
    public LongFunction<CompletionStage<?>> calls(boolean remote) {
        long self = ProcessHandle.current().pid();
        List<String> ids = IntStream.range(0, 100 * OBJECTS)
                .mapToObj(i -> "echo-" + i)
                .filter(id -> (ask(id, 0).toCompletableFuture().join().process() != self) == remote)
                .limit(OBJECTS)
                .toList();
        if (ids.size() < OBJECTS) {
            throw new IllegalStateException("all entities are in one process");
        }
        return number -> ask(ids.get((int) (number % OBJECTS)), number);
    }

    private CompletionStage<Answer> ask(String id, long number) {
        return sharding.entityRefFor(ECHO, id).ask(replyTo -> new Request(Quote.any(number), replyTo), PATIENCE);
    }

    @Override
    public void start(List<String> names) throws InterruptedException {
        Rounds.all(names.size(), STARTS_IN_FLIGHT, i -> ask(names.get((int) i), i));
    }
}
