package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Nodes with the shipped {@link Topics} on one thread. The test decides when frames arrive, subscribers run and time passes. */
final class TopicNetwork {

    static final MessageCodec CODEC =
            new DefaultCodec(TopicNetwork.class.getClassLoader(), Set.of(TopicNetwork.class.getPackageName()));

    /** 64 KB for the subscribers of a node, and as much for the other nodes. */
    static final Settings SMALL = Settings.of(draft -> {
        draft.messageMemory = 256 * 1024;
        draft.sizeLimits = new SizeLimits(4_096, 4_096);
        draft.maxStreams = 20_000;
    });

    final List<Node> nodes = new ArrayList<>();

    /** Frames and replies, which can arrive in any order. */
    final List<Packet> packets = new ArrayList<>();

    final Queue<Runnable> subscribers = new ArrayDeque<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private final Settings settings;
    private long now;
    private int ids;

    /** @param fails tells its sender that it is lost, as Hazelcast does sooner or later */
    record Packet(Node from, Node to, Runnable arrives, Runnable fails) {}

    private record Alarm(long at, Runnable action) {}

    TopicNetwork(Settings settings) {
        this.settings = settings;
    }

    final class Node implements Topics.Nodes {

        String id = "node-" + ++ids;
        Set<String> view = Set.of(id);
        Topics topics = newSupervisor();
        boolean attached;
        boolean old;

        @Nullable
        String cutOff;

        /** The messages in all frames that it has got. */
        int received;

        int frames;

        Topics newSupervisor() {
            CallerContexts contexts = new CallerContexts(List.of(), CODEC, SizeLimits.NONE);
            return new Topics(
                    new Topics.Parts(this, CODEC, contexts, () -> null, subscribers::add, Time.SYSTEM, settings));
        }

        void attach() {
            attached = true;
            topics.start();
        }

        <T> Topic<T> topic(String name, Class<T> type) {
            return NamedTopic.of(name, type, () -> topics);
        }

        @Override
        public String self() {
            return id;
        }

        @Override
        public Set<String> all() {
            return view;
        }

        @Override
        public @Nullable String whyCutOff() {
            return cutOff;
        }

        @Override
        public void deliver(String target, Envelope envelope, Consumer<Reply> replyTo) {
            Node to = nodes.stream()
                    .filter(each -> each.id.equals(target))
                    .findFirst()
                    .orElse(null);
            if (to == null || !view.contains(target)) {
                replyTo.accept(Reply.Refused.NOT_HERE);
                return;
            }
            Runnable fails = () -> replyTo.accept(new Reply.Lost("as told"));
            Runnable arrives = () -> {
                Reply reply = to.id.equals(target) ? to.receive(envelope) : Reply.Refused.NOT_HERE;
                packets.add(new Packet(to, this, () -> replyTo.accept(reply), fails));
            };
            packets.add(new Packet(this, to, arrives, fails));
        }

        private Reply receive(Envelope envelope) {
            frames++;
            if (!attached || !view.contains(envelope.sender())) {
                return Reply.Refused.NOT_HERE;
            }
            received += Objects.requireNonNull(Frame.of(envelope)).messages().size();
            return old ? new Reply.Invalid("its node cannot read a signal") : topics.receive(envelope);
        }

        @Override
        public void later(long millis, Runnable action) {
            alarms.add(new Alarm(now + millis, action));
        }
    }

    /** Adds a member whose supervisor is not there yet. */
    Node join() {
        Node node = new Node();
        nodes.add(node);
        connect(nodes);
        return node;
    }

    Node start() {
        Node node = join();
        node.attach();
        settle();
        return node;
    }

    /** Lets these nodes see each other, and no others. */
    void connect(List<Node> side) {
        Set<String> view = side.stream().map(node -> node.id).collect(Collectors.toSet());
        side.forEach(node -> node.view = view);
    }

    /** The node comes back with a new id. */
    void merge(Node node) {
        node.id = "node-" + ++ids;
        connect(nodes);
    }

    void remove(Node node) {
        nodes.remove(node);
        node.attached = false;
        node.view = Set.of();
        packets.removeIf(packet -> packet.from().equals(node) || packet.to().equals(node));
        connect(nodes);
    }

    void closeInOrder(Node node) {
        for (int i = 0; i < 3 && node.topics.close(); i++) { // a node waits only for a while
            settle();
        }
        node.attached = false;
    }

    void runSubscribers() {
        for (Runnable task = subscribers.poll(); task != null; task = subscribers.poll()) {
            task.run();
        }
    }

    /** Delivers all that is under way, and all that follows from it. */
    void settle() {
        runSubscribers();
        while (!packets.isEmpty()) {
            packets.remove(0).arrives().run();
            runSubscribers();
        }
    }

    /** Lets a second pass, in which no packet arrives. */
    void tick() {
        now += Topics.TICK_MILLIS;
        List<Alarm> due = alarms.stream().filter(alarm -> alarm.at() <= now).toList();
        alarms.removeIf(alarm -> alarm.at() <= now);
        due.forEach(alarm -> alarm.action().run());
    }

    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            tick();
            settle();
        }
    }

    boolean isAsleep() {
        return alarms.isEmpty() && packets.isEmpty();
    }
}
