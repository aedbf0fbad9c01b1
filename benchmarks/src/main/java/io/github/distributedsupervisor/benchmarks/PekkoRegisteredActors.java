package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.PekkoContestant.Answer;
import io.github.distributedsupervisor.benchmarks.PekkoContestant.Request;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Actors that each of two processes registers with Pekko's receptionist. A caller looks them up once, and then asks them directly. */
final class PekkoRegisteredActors implements Contestant {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ServiceKey<Request> SOCKETS = ServiceKey.create(Request.class, "sockets");

    private final PekkoContestant node;
    private final ActorSystem<Void> system;

    PekkoRegisteredActors(int nodes) {
        node = new PekkoContestant(nodes, false);
        system = node.system;
    }

    @Override
    public void awaitNodes(int nodes) throws InterruptedException {
        node.awaitNodes(nodes);
        start(IntStream.range(0, OBJECTS).mapToObj(i -> "socket-" + i).toList());
    }

    @Override
    public LongFunction<CompletionStage<?>> calls(boolean remote) {
        Rounds.until(() -> find(remote).size() == OBJECTS);
        List<ActorRef<Request>> actors = find(remote);
        return number -> AskPattern.<Request, Answer>ask(
                actors.get((int) (number % OBJECTS)),
                replyTo -> new Request(Quote.any(number), replyTo),
                PATIENCE,
                system.scheduler());
    }

    private List<ActorRef<Request>> find(boolean remote) {
        return AskPattern.<Receptionist.Command, Receptionist.Listing>ask(
                        system.receptionist(),
                        replyTo -> Receptionist.find(SOCKETS, replyTo),
                        PATIENCE,
                        system.scheduler())
                .toCompletableFuture()
                .join()
                .getServiceInstances(SOCKETS)
                .stream()
                .filter(actor -> actor.path().address().hasGlobalScope() == remote)
                .toList();
    }

    @Override
    public void start(List<String> names) {
        for (String name : names) {
            ActorRef<Request> actor = system.systemActorOf(PekkoContestant.echo(), name, Props.empty());
            system.receptionist().tell(Receptionist.register(SOCKETS, actor));
        }
    }
}
