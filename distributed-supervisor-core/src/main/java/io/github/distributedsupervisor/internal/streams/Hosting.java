package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.child.BackgroundWork;
import io.github.distributedsupervisor.internal.child.Invoker;
import io.github.distributedsupervisor.internal.protocol.Envelope;
import io.github.distributedsupervisor.internal.protocol.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The streams and cancellable calls that the children of this node serve. Any thread; nothing waits. */
final class Hosting implements Invoker {

    private static final int HOLD_UP_TICKS = 5;
    private static final Reply HOLDS_UP = Frames.interruption(
            Reason.TOO_SLOW, "its full buffer holds up the child or other subscribers of the same source");

    final Places open;
    private final StreamMemory memory;
    private final Predicate<String> isMember;
    private final ConcurrentMap<Key, Served> served = new ConcurrentHashMap<>();
    /** The senders that were no members at the last tick. One that has just joined may not be known yet. */
    private volatile Set<String> missing = Set.of();

    record Key(String sender, long id) {}

    Hosting(int limit, StreamMemory memory, Predicate<String> isMember) {
        this.open = new Places(limit);
        this.memory = memory;
        this.isMember = isMember;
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
        List<ServedStream> streams = new ArrayList<>();
        served.forEach((key, one) -> {
            if (before.contains(key.sender()) && missing.contains(key.sender())) {
                end(key, one);
            } else if (one instanceof ServedStream stream) {
                stream.tick();
                streams.add(stream);
            }
        });
        endThoseThatHoldUpOthers(streams);
    }

    /**
     * A shared publisher on another thread may go at the pace of its slowest subscriber. The sign of that is a full
     * buffer, while another stream of the same method waits in vain, or while the child does not return from a method.
     */
    private static void endThoseThatHoldUpOthers(List<ServedStream> streams) {
        Set<Source.Origin> starving = new HashSet<>();
        Map<ServedStream, Source.Origin> stalled = new HashMap<>();
        for (ServedStream stream : streams) {
            Source source = stream.source();
            if (source == null) {
                continue;
            }
            boolean childWaits = source.tickOfChild() >= HOLD_UP_TICKS;
            if (source.tick() < HOLD_UP_TICKS) {
                continue;
            }
            if (childWaits) {
                stream.abort(HOLDS_UP);
            } else if (source.isWaitedFor()) {
                starving.add(source.origin());
            } else if (stream.isStalled()) {
                stalled.put(stream, source.origin());
            }
        }
        stalled.forEach((stream, origin) -> {
            if (starving.contains(origin)) {
                stream.abort(HOLDS_UP);
            }
        });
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
