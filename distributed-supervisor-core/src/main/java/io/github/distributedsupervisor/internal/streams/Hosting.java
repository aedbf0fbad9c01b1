package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.turn.work.BackgroundWork;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The streams and cancellable calls that the children of this node serve. Any thread; nothing waits. */
final class Hosting implements Invoker {

    final Places open;
    private final StreamMemory memory;
    private final Predicate<String> isMember;
    private final HoldUps holdUps;
    private final ConcurrentMap<Key, Served> served = new ConcurrentHashMap<>();
    /** The senders that were no members at the last tick. One that has just joined may not be known yet. */
    private volatile Set<String> missing = Set.of();

    record Key(String sender, long id) {}

    Hosting(int limit, StreamMemory memory, Streams.Nodes nodes) {
        this.open = new Places(limit);
        this.memory = memory;
        this.isMember = nodes::isMember;
        this.holdUps = new HoldUps(nodes);
    }

    /** Notes a message before it enters the mailbox, so that it can be cancelled there. Returns who gets its reply. */
    Consumer<Reply> arrived(Envelope envelope, long id, Consumer<Reply> replyTo) {
        Key key = new Key(envelope.sender(), id);
        if (envelope.kind() != Envelope.Kind.SUBSCRIBE) {
            return callArrived(key, replyTo);
        }
        Served stream = new ServedStream(this, key, memory);
        served.put(key, stream);
        return reply -> {
            if (!(reply instanceof Reply.Answer)) {
                end(key, stream);
            }
            replyTo.accept(reply);
        };
    }

    private Consumer<Reply> callArrived(Key key, Consumer<Reply> replyTo) {
        served.compute(key, (same, known) -> (known instanceof ServedCall call ? call : new ServedCall()).arrived());
        return reply -> {
            served.computeIfPresent(key, (same, known) -> known instanceof ServedCall call ? call.replied() : known);
            replyTo.accept(reply);
        };
    }

    @Override
    public @Nullable Object invoke(Envelope envelope, Object call, Child child, BackgroundWork work) throws Throwable {
        long id = CallIds.of(envelope);
        Invoker invoker = id == CallIds.NONE ? PLAIN : served.get(new Key(envelope.sender(), id));
        if (invoker == null) {
            throw Served.cancelled();
        }
        return invoker.invoke(envelope, call, child, work);
    }

    void signalled(String sender, Signal signal, Consumer<Reply> replyTo) {
        Key key = new Key(sender, signal.id());
        Served one = served.get(key);
        if (one != null && signal.type() == Signal.Type.CANCEL) {
            end(key, one);
            replyTo.accept(Reply.Accepted.INSTANCE);
        } else if (one instanceof ServedStream stream) {
            stream.signalled(signal, replyTo);
        } else {
            replyTo.accept(Reply.Refused.NOT_HERE);
        }
    }

    void end(Key key, Served one) {
        if (served.remove(key, one)) {
            one.cancel();
        }
    }

    boolean isEmpty() {
        return served.isEmpty();
    }

    void tick() {
        Set<String> before = missing;
        missing = served.keySet().stream()
                .map(Key::sender)
                .distinct()
                .filter(isMember.negate())
                .collect(Collectors.toSet());
        List<Source> sources = new ArrayList<>();
        served.forEach((key, one) -> {
            if (before.contains(key.sender()) && missing.contains(key.sender())) {
                end(key, one);
            } else if (one instanceof ServedStream stream) {
                stream.tick();
                Source source = stream.source();
                if (source != null) {
                    sources.add(source);
                }
            }
        });
        holdUps.tick(sources);
    }

    void close() {
        served.forEach((key, one) -> {
            if (one instanceof ServedStream stream) {
                stream.abort(Frames.stopped(StopReason.NODE_STOPPING));
            }
            end(key, one);
        });
    }
}
