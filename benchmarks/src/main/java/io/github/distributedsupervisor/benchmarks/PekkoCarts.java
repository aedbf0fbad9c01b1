package io.github.distributedsupervisor.benchmarks;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** Sharded entities with durable state, through Pekko's JDBC plugin with its own schema and its default pool of 20. */
final class PekkoCarts implements Carts {

    private static final EntityTypeKey<Add> CART = EntityTypeKey.create(Add.class, "cart");
    private static final long PROCESS = ProcessHandle.current().pid();

    private final PekkoContestant node;

    public record Add(ActorRef<Long> replyTo) implements PekkoContestant.Message {}

    @SuppressWarnings("ArrayRecordComponent")
    public record State(long articles, byte[] content) implements PekkoContestant.Message {}

    private static final class Cart extends DurableStateBehavior<Add, State> {

        Cart(String id) {
            super(PersistenceId.of(CART.name(), id));
        }

        @Override
        public State emptyState() {
            return new State(0, Carts.content());
        }

        @Override
        public CommandHandler<Add, State> commandHandler() {
            return (state, add) -> Effect()
                    .persist(new State(state.articles() + 1, state.content()))
                    .thenReply(add.replyTo(), stored -> PROCESS);
        }
    }

    PekkoCarts(int nodes) {
        node = new PekkoContestant(nodes, false, ConfigFactory.parseString("""
                pekko.persistence.state.plugin = jdbc-durable-state-store
                pekko.cluster.sharding.passivation { strategy = default-idle-strategy, default-idle-strategy.idle-entity.timeout = 1s }
                jdbc-durable-state-store.slick {
                  profile = "slick.jdbc.PostgresProfile$"
                  db { url = "%s", user = postgres, driver = "org.postgresql.Driver" }
                }
                """.formatted(
                        System.getProperty(DatabaseServer.POSTGRESQL.property))));
        ClusterSharding.get(node.system).init(Entity.of(CART, context -> new Cart(context.getEntityId())));
    }

    @Override
    public void awaitNodes(int nodes) throws InterruptedException {
        node.awaitNodes(nodes);
    }

    @Override
    public CompletionStage<Long> add(int cart) {
        return ClusterSharding.get(node.system)
                .entityRefFor(CART, Integer.toString(cart))
                .ask(Add::new, Duration.ofMinutes(1));
    }
}
