package io.github.distributedsupervisor.internal.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.topics.TopicNetwork.Node;
import io.github.distributedsupervisor.internal.topics.TopicNetwork.Packet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Flow;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Plays random histories of publishers, subscribers and faults. Each subscriber gets the messages of a publisher once and in
 * order, and is told after the last message that it has missed. Without faults, nobody is told.
 */
class TopicHistoriesTest {

    private static final int SEEDS = Integer.getInteger("topics.seeds", 300);

    /** @param step when it was published */
    record Note(int publisher, int step) {}

    /** In the seed 1,547, a node leaves in order without having confirmed a subscription. */
    @Test
    void subscriberGetsEachMessageOrIsTold() {
        int complete = IntStream.concat(IntStream.of(1_547), IntStream.range(0, SEEDS))
                .map(seed -> new History(seed, true).play())
                .sum();

        assertThat(complete).as("messages that were due without an excuse").isGreaterThan(10 * SEEDS);
    }

    @Test
    void nobodyIsToldWhileNodesOnlyComeAndGoInOrder() {
        for (int seed = 0; seed < SEEDS / 3; seed++) {
            History history = new History(seed, false);
            history.play();
            assertThat(history.listeners)
                    .as("seed %d", seed)
                    .extracting(listener -> listener.toldAt)
                    .allMatch(step -> step < 0);
        }
    }

    /** Goes on after a gap, like a callback, but does not wait for its beginning. */
    private static final class Listener implements Flow.Subscriber<Object> {
        final List<Note> got = new ArrayList<>();
        final Node node;
        final String topic;
        final IntSupplier clock;
        int begunAt = Integer.MAX_VALUE;
        int toldAt = -1;
        boolean ended;
        Runnable cancel = () -> {};

        Listener(Node node, String topic, IntSupplier clock) {
            this.node = node;
            this.topic = topic;
            this.clock = clock;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Object element) {
            if (element instanceof Note note) {
                got.add(note);
            } else {
                toldAt = clock.getAsInt();
            }
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onComplete() {}
    }

    private static final class History {

        final List<Listener> listeners = new ArrayList<>();
        private final TopicNetwork network = new TopicNetwork(TopicNetwork.SMALL);
        private final Map<String, List<Note>> published = Map.of("a", new ArrayList<>(), "b", new ArrayList<>());
        private final Map<Topics, Integer> publishers = new HashMap<>();
        private final Random random;
        private final int seed;
        private final boolean faults;
        private @Nullable Node apart;
        private int step;

        History(int seed, boolean faults) {
            this.seed = seed;
            this.random = new Random(seed);
            this.faults = faults;
        }

        /** Returns how many messages it has demanded. */
        int play() {
            network.start();
            network.start();
            for (step = 0; step < 300; step++) {
                act(any(network.nodes));
            }
            heal();
            network.pass(2 * Peer.SILENT_TICKS);
            step++;
            network.nodes.stream().filter(node -> node.attached).forEach(node -> publish(node, "a"));
            network.settle();
            return listeners.stream().mapToInt(this::verify).sum();
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private void act(Node node) {
            int choice = random.nextInt(100);
            if (choice < 45) {
                network.runSubscribers();
                if (!network.packets.isEmpty()) {
                    network.packets
                            .remove(random.nextInt(network.packets.size()))
                            .arrives()
                            .run();
                }
            } else if (!node.attached) {
                if (!faults) {
                    network.settle(); // a refusal that is overtaken by the first frame of its node counts as a gap
                }
                node.attach();
            } else if (choice < 70) {
                publish(node, any(List.of("a", "b")));
            } else if (choice < 78) {
                subscribe(node, any(List.of("a", "b")));
            } else if (choice < 84 && !listeners.isEmpty()) {
                Listener leaving = any(listeners);
                leaving.ended = true;
                leaving.cancel.run();
            } else if (choice < 92) {
                if (!faults) {
                    network.settle();
                }
                network.tick();
            } else if (choice < 95) {
                changeNodes(node);
            } else if (faults && (seed % 2 == 0 || step < 100)) {
                fail(node);
            }
        }

        private void publish(Node node, String topic) {
            Note note = new Note(publishers.computeIfAbsent(node.topics, any -> publishers.size()), step);
            published.get(topic).add(note);
            node.topic(topic, Note.class).publish(note);
        }

        private void subscribe(Node node, String topic) {
            Listener listener = new Listener(node, topic, () -> step);
            Reader reader = node.topics.subscribe(
                    ":" + topic, new Reader.Wanted(topic, Note.class, Map.of(), false, null), listener);
            reader.start();
            listener.cancel = reader::cancel;
            var unused = reader.begun().thenRun(() -> listener.begunAt = step);
            listeners.add(listener);
        }

        private void changeNodes(Node node) {
            if (apart != null) {
                return;
            }
            if (network.nodes.size() < 3) {
                network.join();
                return;
            }
            network.settle(); // a start takes longer than its first frames
            network.closeInOrder(node);
            endListenersOf(node);
            network.settle();
            if (random.nextBoolean()) {
                network.remove(node);
            } else {
                node.topics = node.newSupervisor();
            }
        }

        private void endListenersOf(Node node) {
            listeners.stream().filter(each -> each.node.equals(node)).forEach(each -> each.ended = true);
        }

        private void fail(Node node) {
            int choice = random.nextInt(10);
            if (choice < 6 && !network.packets.isEmpty()) {
                Packet packet = network.packets.remove(random.nextInt(network.packets.size()));
                if (choice < 5) {
                    packet.fails().run();
                }
                if (choice < 2) { // it still arrives, but its sender gets no second reply
                    network.packets.add(packet);
                }
            } else if (apart != null) {
                heal();
            } else if (choice < 9 && network.nodes.size() > 1) {
                apart = node;
                network.connect(List.of(node));
                network.connect(network.nodes.stream()
                        .filter(each -> !each.equals(node))
                        .toList());
            } else if (network.nodes.size() > 1) {
                network.pass(1); // it has been a member for at least a second
                endListenersOf(node);
                network.remove(node);
            }
        }

        private void heal() {
            if (apart != null) {
                network.merge(apart);
                apart = null;
            }
        }

        private int verify(Listener listener) {
            Map<Integer, Integer> last = new HashMap<>();
            for (Note note : listener.got) {
                assertThat(note.step())
                        .as("order, seed %d", seed)
                        .isGreaterThan(last.getOrDefault(note.publisher(), -1));
                last.put(note.publisher(), note.step());
            }
            assertThat(listener.got).as("topic, seed %d", seed).allMatch(published.get(listener.topic)::contains);
            if (listener.ended) {
                return 0;
            }
            List<Note> due = published.get(listener.topic).stream()
                    .filter(note -> note.step() > Math.max(listener.begunAt, listener.toldAt))
                    .toList();
            assertThat(due).as("missed without being told, seed %d", seed).allMatch(listener.got::contains);
            assertThat(listener.begunAt).as("beginning, seed %d", seed).isLessThanOrEqualTo(step);
            return due.size();
        }
    }
}
