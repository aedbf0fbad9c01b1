package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.turn.work.BackgroundWork;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stream on the node of its child. It answers the pulls of the subscriber from the buffer that its {@link Source}
 * fills. Any thread; replies leave outside the lock.
 */
final class ServedStream implements Served, BackgroundWork.Unsaved {

    /** A pull is answered after this time even without elements, so that both sides know that the other is alive. */
    private static final int HEARTBEAT_TICKS = 5;

    private static final int TICKS_WITHOUT_LEASE = 5;
    /** Any source may be a shared one that keeps elements for this subscriber, or lets others wait for it. */
    private static final int STALLED_TICKS = 60;

    private static final Reply FORGOTTEN =
            Frames.interruption(Reason.UNREACHABLE, "that node has lost contact with this one");

    private final Hosting hosting;
    private final Hosting.Key key;
    private final ElementBuffer buffer;
    private volatile @Nullable Source source;
    private Stage stage = Stage.IN_MAILBOX;
    private Saving saving = Saving.NEVER;
    private @Nullable Pull pull;
    private int silentTicks;
    private int stalledTicks;
    private int ticksBehind;
    private int ticksWithoutLease;

    private enum Stage {
        IN_MAILBOX,
        REFUSED,
        OPEN,
        CLOSED
    }

    private enum Saving {
        /** Elements leave at once. */
        NEVER,
        /** The next element must ask for a save. */
        NOT_ASKED,
        ASKED
    }

    private record Pull(int bytes, Consumer<Reply> replyTo) {}

    ServedStream(Hosting hosting, Hosting.Key key, StreamMemory memory) {
        this.hosting = hosting;
        this.key = key;
        this.buffer = new ElementBuffer(memory);
    }

    @Override
    public @Nullable Object invoke(Envelope envelope, Object call, Child child, BackgroundWork work) throws Throwable {
        StreamTypes.StreamMethod method = StreamTypes.methodOf(work.classOf(child), call);
        if (!opens(work.isDurable() && !method.unconfirmed())) {
            return null;
        }
        Object result = PLAIN.invoke(envelope, call, child, work);
        if (result == null) {
            throw new UncallableException(method.signature() + " returned null; return an empty stream instead", null);
        }
        Flow.Publisher<?> publisher = method.type().toPublisher(result);
        Source reader = new Source(this, new Source.Origin(work, method.signature()), child, envelope);
        source = reader;
        reader.subscribeTo(publisher);
        return null;
    }

    private synchronized boolean opens(boolean waitsForSaves) {
        if (stage == Stage.IN_MAILBOX) {
            stage = hosting.open.take() ? Stage.OPEN : Stage.REFUSED;
            saving = waitsForSaves ? Saving.NOT_ASKED : Saving.NEVER;
        }
        if (stage == Stage.REFUSED) {
            buffer.abort(hosting.open.refusal("that node serves"));
        }
        return stage == Stage.OPEN;
    }

    @Nullable
    Source source() {
        return source;
    }

    synchronized boolean waitsForSaves() {
        return saving != Saving.NEVER;
    }

    synchronized boolean hasRoom() {
        return buffer.hasRoom();
    }

    synchronized boolean hasEnded() {
        return buffer.hasEnded();
    }

    /** Whether the subscriber has left the buffer full. */
    synchronized boolean isFull() {
        return pull == null && buffer.isFull();
    }

    /** For how many ticks the subscriber has taken nothing while the buffer was full. */
    synchronized int ticksStalled() {
        return stalledTicks;
    }

    /** For how many ticks the subscriber has not had to wait for elements since it has left the buffer full. */
    synchronized int ticksBehind() {
        return ticksBehind;
    }

    /** Reads the source beyond the full buffer once; see {@link ElementBuffer#readFurther}. */
    void readFurther(boolean needed) {
        change(() -> buffer.readFurther(needed));
    }

    /** Takes a signal of the source. It leaves with the next {@link #flush}. */
    void accept(Consumer<ElementBuffer> signal) {
        synchronized (this) {
            if (buffer.hasEnded()) {
                return;
            }
            signal.accept(buffer);
            if (saving == Saving.NEVER) {
                buffer.release(buffer.position());
            } else {
                Objects.requireNonNull(source).work().emitted();
            }
            if (saving != Saving.NOT_ASKED) {
                return;
            }
            saving = Saving.ASKED;
        }
        Objects.requireNonNull(source).work().whenSaved(this);
    }

    @Override
    public synchronized Consumer<@Nullable Throwable> saving() {
        saving = Saving.NOT_ASKED;
        long position = buffer.position();
        return failure -> change(() -> {
            if (failure == null) {
                buffer.release(position);
            } else {
                buffer.takeBack(Frames.interruption(
                        Reason.NOT_SAVED,
                        "the backups or the store have not confirmed the child's state: "
                                + FailureText.summaryOf(failure)));
            }
        });
    }

    /** Ends the stream behind the elements that it has. */
    void interrupt(Reply interruption) {
        change(() -> buffer.end(interruption));
    }

    /** Ends the stream, and drops its elements. */
    void abort(Reply interruption) {
        change(() -> buffer.abort(interruption));
    }

    private void change(Runnable change) {
        synchronized (this) {
            change.run();
        }
        flush();
    }

    void signalled(Signal signal, Consumer<Reply> replyTo) {
        Reply atOnce = null;
        synchronized (this) {
            silentTicks = 0;
            boolean stalls = signal.type() == Signal.Type.CHECK;
            stalledTicks = stalls ? stalledTicks : 0;
            buffer.frameArrived();
            if (signal.type() == Signal.Type.PULL && pull == null) {
                pull = new Pull(signal.bytes(), replyTo);
            } else {
                atOnce = stalls && hasLease() ? buffer.check() : Frames.NOTHING;
            }
        }
        if (atOnce != null) {
            reply(replyTo, atOnce);
        }
        flush();
    }

    /** Without a lease, another instance may run, and only the interruption leaves. */
    private boolean hasLease() {
        Source known = source;
        return known == null
                || buffer.isInterrupted()
                || known.work().services().permit().getAsBoolean();
    }

    /** Answers the waiting pull if possible, and lets the source continue or end. */
    void flush() {
        Pull waiting;
        Reply frame;
        synchronized (this) {
            waiting = pull;
            frame = waiting != null && hasLease() ? buffer.nextFrame(waiting.bytes()) : null;
            pull = frame == null ? waiting : null;
        }
        if (waiting != null && frame != null) {
            reply(waiting.replyTo(), frame);
        }
        Source known = source;
        if (known != null) {
            known.followBuffer();
        }
    }

    private void reply(Consumer<Reply> replyTo, Reply frame) {
        if (Frames.elementsOf(frame) == null) {
            hosting.end(key, this);
        }
        replyTo.accept(frame);
    }

    void tick() {
        Pull overdue = null;
        boolean forsaken;
        synchronized (this) {
            if (source == null && stage != Stage.REFUSED) {
                return; // the timeout of the call still applies
            }
            ticksWithoutLease = hasLease() ? 0 : ticksWithoutLease + 1;
            if (ticksWithoutLease >= TICKS_WITHOUT_LEASE) {
                buffer.abort(Frames.stopped(StopReason.FENCED));
            }
            ticksBehind = isFull() || (ticksBehind > 0 && pull == null) ? ticksBehind + 1 : 0;
            if (ticksBehind == 0) {
                buffer.subscriberKeepsUp();
            }
            stalledTicks = isFull() ? stalledTicks + 1 : 0;
            if (stalledTicks >= STALLED_TICKS) {
                buffer.abort(Frames.interruption(
                        Reason.TOO_SLOW, "the subscriber has taken no element for " + STALLED_TICKS + " s"));
            }
            forsaken = ++silentTicks > Streams.SILENT_TICKS;
            if (silentTicks >= HEARTBEAT_TICKS) {
                overdue = pull;
                pull = null;
            }
        }
        if (overdue != null) {
            overdue.replyTo().accept(Frames.NOTHING);
        }
        if (forsaken) {
            hosting.end(key, this);
        }
        flush();
    }

    @Override
    public void cancel() {
        change(() -> {
            if (stage == Stage.OPEN) {
                hosting.open.giveBack();
            }
            stage = Stage.CLOSED;
            buffer.abort(FORGOTTEN);
            buffer.frameArrived();
        });
    }
}
