package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Passes the messages of a backlog to one subscriber. Any thread; one at a time calls the subscriber. */
final class Reader implements Flow.Subscription {

    private static final Logger LOG = LogText.logger(Reader.class);

    /** After so many batches, other subscribers get the thread. */
    private static final int BATCHES_IN_A_ROW = 4;

    private static final TopicMessage CURRENT_STATE = new TopicMessage("", new byte[0]);

    private final Topics topics;
    private final Wanted wanted;
    private final Flow.Subscriber<Object> subscriber;
    private final Backlog backlog;
    private final Backlog.Position position;
    private volatile boolean cancelled;

    /** How many messages of the current batch the subscriber has got. */
    private int delivered;

    /** A breach of the rules of streams, which the subscriber gets in the place of a gap. */
    private volatile @Nullable RuntimeException misuse;

    /**
     * What a subscriber has asked for.
     *
     * @param context the headers with its user and tenant
     * @param endsAtGap false if it takes each {@link Gap} as an element
     * @param current makes its first element; null for none
     */
    record Wanted(
            String topic,
            Class<?> type,
            Map<String, String> context,
            boolean endsAtGap,
            @Nullable Supplier<?> current) {}

    Reader(Topics topics, Backlog backlog, Wanted wanted, Flow.Subscriber<Object> subscriber) {
        this.topics = topics;
        this.wanted = wanted;
        this.subscriber = subscriber;
        this.backlog = backlog;
        this.position = backlog.join(wanted.endsAtGap(), this::wake);
    }

    CompletableFuture<@Nullable Void> begun() {
        return backlog.begun;
    }

    void beginsWith(Gap gap) {
        position.putAhead(new TopicMessage(backlog.key, gap));
    }

    /** Calls {@code onSubscribe} on this thread, and lets the messages follow on another. */
    void start() {
        if (wanted.current() != null) {
            position.putAhead(CURRENT_STATE);
        }
        guarded(() -> subscriber.onSubscribe(this));
        wake();
    }

    /** The same on a thread for subscribers. */
    void startInContext() {
        guarded(() -> inContext(this::start, this::start)); // the first message meets that failure again
    }

    private void wake() {
        topics.parts.subscribers().execute(this::run);
    }

    private void run() {
        for (int i = 0; i < BATCHES_IN_A_ROW; i++) {
            List<TopicMessage> batch = position.take();
            if (batch.isEmpty()) {
                return;
            }
            guarded(() -> pass(batch));
            Thread.interrupted(); // other subscribers get this thread
        }
        wake();
    }

    /** A subscriber may clear its user or tenant, so each message gets them anew. */
    private void pass(List<TopicMessage> batch) {
        delivered = 0;
        if (wanted.context().isEmpty()) {
            inContext(() -> batch.forEach(this::pass));
        } else {
            batch.forEach(message -> inContext(() -> pass(message)));
        }
        topics.subscriptions.delivered.add(delivered);
    }

    private void inContext(Runnable signals) {
        inContext(signals, null);
    }

    /** @param without runs if the context cannot be restored; null to fail the subscriber */
    private void inContext(Runnable signals, @Nullable Runnable without) {
        Runnable leave;
        try {
            leave = topics.parts.contexts().restore(wanted.context());
        } catch (InvalidMessageException e) {
            if (without != null) {
                without.run();
            } else if (!cancelled) {
                fail(e);
            }
            return;
        }
        try {
            signals.run();
        } finally {
            leave.run();
        }
    }

    private void pass(TopicMessage message) {
        if (cancelled) {
            return;
        }
        position.makesProgress();
        if (message.equals(CURRENT_STATE)) {
            passCurrentState();
            return;
        }
        Object element = elementOf(message);
        if (element instanceof Gap gap) {
            tell(gap);
        } else {
            delivered++;
            subscriber.onNext(element);
        }
    }

    private void passCurrentState() {
        Object state;
        try {
            state = Objects.requireNonNull(wanted.current()).get();
        } catch (Throwable e) { // Kotlin and Lombok throw checked exceptions anywhere
            fail(e);
            return;
        }
        if (state == null) {
            position.request(1);
        } else {
            subscriber.onNext(state);
        }
    }

    /** The value, or a gap. */
    private Object elementOf(TopicMessage message) {
        if (message.gap != null) {
            return message.gap;
        }
        Object value;
        try {
            value = message.value(topics.parts.codec());
        } catch (RuntimeException | LinkageError e) {
            return unreadable("one cannot be decoded: " + FailureText.messageOf(e));
        }
        return wanted.type().isInstance(value)
                ? value
                : unreadable("one is a " + value.getClass().getName() + " instead of a "
                        + wanted.type().getName() + ". Use one type for each topic");
    }

    private Gap unreadable(String why) {
        Gap gap = new Gap(StreamEndedException.Reason.UNREADABLE, why);
        topics.warnings.warn(gap.describeFor(wanted.topic()));
        return gap;
    }

    private void tell(Gap gap) {
        RuntimeException breach = misuse;
        if (breach != null) {
            fail(breach);
            return;
        }
        if (gap.reason() != StreamEndedException.Reason.CLOSED) {
            topics.subscriptions.missed.increment();
        }
        if (wanted.endsAtGap()) {
            fail(new StreamEndedException(gap.reason(), gap.describeFor(wanted.topic()), null));
        } else {
            subscriber.onNext(gap);
        }
    }

    private void fail(Throwable failure) {
        cancel();
        subscriber.onError(failure);
    }

    private void guarded(Runnable signals) {
        try {
            signals.run();
        } catch (Throwable e) {
            cancel();
            LOG.warn(
                    "a subscription to the topic '{}' was cancelled, because its subscriber failed", wanted.topic(), e);
        }
    }

    @Override
    public void request(long count) {
        if (count > 0) {
            position.request(count);
        } else {
            misuse = new IllegalArgumentException("non-positive subscription request: " + count + " (rule 3.9)");
            position.skip(Gap.CLOSED);
        }
    }

    @Override
    public void cancel() {
        cancelled = true;
        if (position.leave()) {
            topics.readerLeft(backlog, wanted.endsAtGap());
        }
    }
}
