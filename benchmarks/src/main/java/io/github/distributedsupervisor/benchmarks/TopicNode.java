package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Topic;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A process of {@link TopicsBenchmark}. The first one publishes, and each has subscribers. */
public final class TopicNode {

    /** The subscribers confirm each block of messages, because neither library slows a publisher down. */
    private static final int BLOCK = 250;

    private static final int BLOCKS_IN_FLIGHT = 4;
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String FAN_OUT = "fan-out";
    private static final String CONFIRMATIONS = "confirmations";

    /** A quote with this number only finds out whether the subscribers are known everywhere. */
    private static final long PROBE = -1;

    private final Contestant contestant;
    private final Topics topics;
    private final int nodes;
    private final AtomicInteger subscribers = new AtomicInteger();
    private final ConcurrentMap<Long, Integer> finishedHere = new ConcurrentHashMap<>();
    private final ConcurrentMap<Long, Integer> finishedNodes = new ConcurrentHashMap<>();
    private final Semaphore free = new Semaphore(BLOCKS_IN_FLIGHT);
    private final AtomicLong probed = new AtomicLong();
    private long published;

    enum Kind {
        SUPERVISOR,
        PEKKO
    }

    enum Command {
        AWAIT_NODES,
        /** Adds this many subscribers to the one busy topic. */
        SUBSCRIBE,
        /** Waits until all subscribers get its messages. */
        PROBE,
        /** Publishes for a second, and answers the messages per second that all subscribers have got. */
        PUBLISH,
        /** Adds this many topics with one subscriber each. */
        OPEN_TOPICS,
        HEAP
    }

    /** Pekko serializes only marked classes. */
    public record Published(Quote quote) implements PekkoContestant.Message {}

    private interface Topics {
        void publish(String topic, Quote quote);

        void subscribe(String topic, Consumer<Quote> subscriber);
    }

    private record OfSupervisor(DistributedSupervisor supervisor) implements Topics {

        private Topic<Published> topic(String name) {
            return supervisor.topic(name, Published.class);
        }

        @Override
        public void publish(String topic, Quote quote) {
            topic(topic).publish(new Published(quote));
        }

        @Override
        public void subscribe(String topic, Consumer<Quote> subscriber) {
            topic(topic).subscribe(message -> subscriber.accept(message.quote()));
        }
    }

    /** The topics of the typed API, with an actor for each subscriber. */
    private static final class OfPekko implements Topics {

        private final ActorSystem<Void> system;
        private final AtomicInteger actors = new AtomicInteger();
        private final ConcurrentMap<String, ActorRef<org.apache.pekko.actor.typed.pubsub.Topic.Command<Published>>>
                topics = new ConcurrentHashMap<>();

        OfPekko(ActorSystem<Void> system) {
            this.system = system;
        }

        private ActorRef<org.apache.pekko.actor.typed.pubsub.Topic.Command<Published>> topic(String name) {
            return topics.computeIfAbsent(
                    name,
                    same -> system.systemActorOf(
                            org.apache.pekko.actor.typed.pubsub.Topic.create(Published.class, name),
                            name,
                            Props.empty()));
        }

        @Override
        public void publish(String topic, Quote quote) {
            topic(topic).tell(org.apache.pekko.actor.typed.pubsub.Topic.publish(new Published(quote)));
        }

        @Override
        public void subscribe(String topic, Consumer<Quote> subscriber) {
            ActorRef<Published> actor = system.systemActorOf(
                    Behaviors.<Published>receiveMessage(message -> {
                        subscriber.accept(message.quote());
                        return Behaviors.same();
                    }),
                    "subscriber-" + actors.incrementAndGet(),
                    Props.empty());
            topic(topic).tell(org.apache.pekko.actor.typed.pubsub.Topic.subscribe(actor));
        }
    }

    private TopicNode(Contestant contestant, Topics topics, int nodes) {
        this.contestant = contestant;
        this.topics = topics;
        this.nodes = nodes;
    }

    /** Arguments: a {@link Kind} and the number of nodes. Ends with its input. */
    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        TopicNode node = create(Kind.valueOf(arguments[0]), Integer.parseInt(arguments[1]));
        MeasuredNode.serve((command, number) -> node.answer(Command.valueOf(command), number));
    }

    private static TopicNode create(Kind kind, int nodes) {
        if (kind == Kind.PEKKO) {
            PekkoContestant pekko = new PekkoContestant(nodes, false);
            return new TopicNode(pekko, new OfPekko(pekko.system), nodes);
        }
        SupervisorContestant own = SupervisorContestant.inMemory();
        return new TopicNode(own, new OfSupervisor(own.supervisor()), nodes);
    }

    private double[] answer(Command command, int number) throws Exception {
        switch (command) {
            case AWAIT_NODES -> contestant.awaitNodes(number);
            case SUBSCRIBE -> subscribe(number);
            case PROBE -> probe();
            case OPEN_TOPICS -> openTopics(number);
            case PUBLISH -> {
                return new double[] {publish()};
            }
            case HEAP -> {
                return new double[] {(double) Rounds.heap()};
            }
        }
        return new double[0];
    }

    private void subscribe(int count) {
        subscribers.addAndGet(count);
        for (int i = 0; i < count; i++) {
            topics.subscribe(FAN_OUT, new Subscriber());
        }
    }

    /** Confirms a block only if it has got each of its messages in order. */
    private final class Subscriber implements Consumer<Quote> {

        private long next = PROBE;

        @Override
        public void accept(Quote quote) {
            long number = quote.number();
            if (number == PROBE) {
                topics.publish(CONFIRMATIONS, quote);
            } else if (next == PROBE || number == next) {
                next = number + 1;
                if (next % BLOCK == 0 && isLast(finishedHere, number, subscribers.get())) {
                    topics.publish(CONFIRMATIONS, quote);
                }
            }
        }
    }

    private static boolean isLast(ConcurrentMap<Long, Integer> finished, long block, int all) {
        return finished.merge(block, 1, Integer::sum) == all && finished.remove(block) != null;
    }

    private void probe() throws InterruptedException {
        if (published == 0 && probed.get() == 0) {
            topics.subscribe(CONFIRMATIONS, quote -> {
                if (quote.number() == PROBE) {
                    probed.incrementAndGet();
                } else if (isLast(finishedNodes, quote.number(), nodes)) {
                    free.release();
                }
            });
        }
        do {
            probed.set(0);
            topics.publish(FAN_OUT, Quote.any(PROBE));
            Thread.sleep(2_000);
        } while (probed.get() < (long) nodes * subscribers.get());
    }

    private double publish() throws InterruptedException {
        long first = published;
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < ROUND_NANOS) {
            awaitBlocks(1);
            for (int i = 0; i < BLOCK; i++) {
                topics.publish(FAN_OUT, Quote.any(published++));
            }
        }
        awaitBlocks(BLOCKS_IN_FLIGHT);
        free.release(BLOCKS_IN_FLIGHT);
        return (published - first) * 1e9 / (System.nanoTime() - begin);
    }

    private void awaitBlocks(int count) throws InterruptedException {
        if (!free.tryAcquire(count, 1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("a subscriber has missed a message");
        }
    }

    private void openTopics(int count) {
        for (int i = 0; i < count; i++) {
            topics.subscribe("site-" + i, quote -> {});
        }
    }
}
