package io.github.distributedsupervisor.benchmarks;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Entities of Pekko Cluster Sharding, with its typed API and Jackson CBOR. */
final class PekkoContestant implements Contestant {

    private static final int FIRST_PORT = 6141;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final EntityTypeKey<Request> ECHO = EntityTypeKey.create(Request.class, "echo");

    private final ActorSystem<Void> system;
    private final ClusterSharding sharding;
    private final List<String> remote = new ArrayList<>();
    private final List<String> local = new ArrayList<>();

    /** Marks the classes that Jackson serializes. */
    public interface Message {}

    /** A call. The entity sends the quote back to {@code replyTo}. */
    public record Request(Quote quote, ActorRef<Answer> replyTo) implements Message {}

    /** An answer with the quote of the call, and whether the first process sent it. */
    public record Answer(Quote quote, boolean first) implements Message {}

    PekkoContestant(boolean first) {
        Config config = ConfigFactory.parseString(
                        """
                pekko {
                  loglevel = OFF
                  stdout-loglevel = OFF
                  actor.provider = cluster
                  actor.serialization-bindings { "%s" = jackson-cbor }
                  remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                  cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                  cluster.sharding.rebalance-interval = 1h # so that local entities stay local
                  cluster.seed-nodes = ["pekko://benchmark@127.0.0.1:%d"]
                }
                """.formatted(Message.class.getName(), first ? FIRST_PORT : FIRST_PORT + 1, FIRST_PORT))
                .withFallback(ConfigFactory.load());
        system = ActorSystem.create(Behaviors.empty(), "benchmark", config);
        sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(ECHO, context -> echo(first)));
    }

    private static Behavior<Request> echo(boolean first) {
        return Behaviors.receiveMessage(request -> {
            request.replyTo().tell(new Answer(request.quote(), first));
            return Behaviors.same();
        });
    }

    /** Waits for the other process, and finds entities of both. */
    void startEntities() throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (int i = 0; remote.size() < OBJECTS || local.size() < OBJECTS; i++) {
            String id = "echo-" + i;
            boolean here = ask(id, 0).toCompletableFuture().get().first();
            List<String> ids = here ? local : remote;
            if (ids.size() < OBJECTS) {
                ids.add(id);
            } else {
                Thread.sleep(20); // the shards are not spread yet
            }
            if (System.nanoTime() > end) {
                throw new IllegalStateException("all entities are in one process");
            }
        }
    }

    private CompletionStage<Answer> ask(String id, long number) {
        return sharding.entityRefFor(ECHO, id).ask(replyTo -> new Request(Quote.any(number), replyTo), PATIENCE);
    }

    @Override
    public CompletionStage<?> call(boolean toOther, long number) {
        return ask((toOther ? remote : local).get((int) (number % OBJECTS)), number);
    }

    @Override
    public CompletionStage<?> call(String name) {
        return ask(name, 0);
    }

    @Override
    public void start(List<String> names) throws InterruptedException {
        Rounds.all(names.size(), i -> ask(names.get((int) i), i));
    }
}
