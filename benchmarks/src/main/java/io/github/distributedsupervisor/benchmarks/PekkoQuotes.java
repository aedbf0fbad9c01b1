package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.PekkoContestant.Answer;
import io.github.distributedsupervisor.benchmarks.PekkoContestant.Message;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SourceRef;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamRefs;

/** Quotes through a {@code SourceRef} of an entity in another process. */
final class PekkoQuotes implements QuoteSource {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final EntityTypeKey<Message> KEY = EntityTypeKey.create(Message.class, "quotes");

    private final ActorSystem<Void> system;
    private final String id;

    /** Asks for a stream. */
    public record Open(ActorRef<Opened> replyTo) implements Message {}

    /** The answer to {@link Open}. */
    public record Opened(SourceRef<Answer> quotes) implements Message {}

    PekkoQuotes(ActorSystem<Void> system) {
        this.system = system;
        this.id = IntStream.range(0, 1_000)
                .mapToObj(i -> "quotes-" + i)
                .filter(each ->
                        echo(each, 0).process() != ProcessHandle.current().pid())
                .findFirst()
                .orElseThrow();
    }

    static void host(ActorSystem<Void> system) {
        long process = ProcessHandle.current().pid();
        ClusterSharding.get(system)
                .init(Entity.of(
                        KEY,
                        context -> Behaviors.receiveMessage(message -> {
                            if (message instanceof PekkoContestant.Request request) {
                                request.replyTo().tell(new Answer(request.quote(), process));
                            } else if (message instanceof Open open) {
                                open.replyTo()
                                        .tell(new Opened(Source.range(0, Integer.MAX_VALUE - 1)
                                                .map(number -> new Answer(Quote.any(number), 0))
                                                .runWith(StreamRefs.sourceRef(), system)));
                            }
                            return Behaviors.same();
                        })));
    }

    private Answer echo(String entity, long number) {
        return ask(entity, replyTo -> new PekkoContestant.Request(Quote.any(number), replyTo));
    }

    private <T> T ask(String entity, Function<ActorRef<T>, Message> request) {
        return ClusterSharding.get(system)
                .entityRefFor(KEY, entity)
                .<T>ask(request::apply, PATIENCE)
                .toCompletableFuture()
                .join();
    }

    @Override
    public Runnable open(Consumer<Quote> reader) {
        var end = KillSwitches.shared("quotes");
        ask(id, Open::new)
                .quotes()
                .getSource()
                .via(end.flow())
                .to(Sink.foreach(answer -> reader.accept(answer.quote())))
                .run(system);
        return end::shutdown;
    }

    @Override
    public void call(long number) {
        echo(id, number);
    }
}
