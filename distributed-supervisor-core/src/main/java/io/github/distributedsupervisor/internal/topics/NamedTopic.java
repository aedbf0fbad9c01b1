package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.HandledNames;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The {@link Topic} of the API. It checks and encodes on the caller's thread, and chooses the topic of that thread's tenant. */
public final class NamedTopic<T> implements Topic<T> {

    private static final Logger LOG = LogText.logger(NamedTopic.class);
    private static final int LONGEST_NAME = 200;

    private static final Flow.Subscription REFUSED = new Flow.Subscription() {
        @Override
        public void request(long count) {}

        @Override
        public void cancel() {}
    };

    private final String name;
    private final Class<T> type;
    private final Supplier<Topics> node;
    private final boolean shared;

    /** The key without a tenant. That of a tenant begins with a digit. */
    private final String plainKey;

    private NamedTopic(String name, Class<T> type, Supplier<Topics> node, boolean shared) {
        this.name = name;
        this.type = type;
        this.node = node;
        this.shared = shared;
        this.plainKey = ":" + name;
    }

    /** Makes a topic that asks for its node at each use, because a client joins its cluster only then. */
    public static <T> Topic<T> of(String name, Class<T> type, Supplier<Topics> node) {
        if (name.isEmpty() || name.length() > LONGEST_NAME) {
            throw new InvalidNameException(
                    "the name of a topic must have 1 to " + LONGEST_NAME + " characters, but has " + name.length());
        }
        if (type.isPrimitive()) {
            throw new IllegalArgumentException(
                    "the topic '" + name + "' cannot have the type " + type + "; use a class, such as Integer");
        }
        return new NamedTopic<>(name, type, node, false);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Topic<T> sharedByTenants() {
        return new NamedTopic<>(name, type, node, true);
    }

    @Override
    public void publish(T message) {
        Object value = type.cast(Objects.requireNonNull(message, "the message of a topic must not be null"));
        Topics topics = node.get();
        CallerContexts contexts = topics.parts.contexts();
        String key = keyOf(contexts, shared ? null : contexts.currentTenant(name));
        TopicMessage encoded = new TopicMessage(key, encode(value, topics.parts));
        encoded.shareIfImmutable(value);
        topics.publish(name, encoded);
    }

    private byte[] encode(Object value, Topics.Parts parts) {
        try {
            return parts.settings()
                    .sizeLimits()
                    .checkMessage("a message", name, parts.codec().encode(value));
        } catch (MessageTooLargeException e) {
            throw MessageTooLargeException.ofTopic(name, e.size(), e.limit());
        } catch (InvalidMessageException e) {
            throw new InvalidMessageException(
                    "nothing was published to the topic '" + name + "': " + e.getMessage(), e);
        }
    }

    private String keyOf(CallerContexts contexts, @Nullable String tenant) {
        if (shared) {
            return plainKey;
        }
        contexts.requireKnownTenant("no topic can be used without sharedByTenants()");
        if (!contexts.tenants().exist()) {
            return plainKey;
        }
        if (tenant == null) {
            throw new OtherTenantException(
                    "each tenant has its own topic '" + name + "', but this thread has no tenant. " + Tenants.SET_TENANT
                            + ". If all tenants use the same topic, call sharedByTenants() on it");
        }
        String text = contexts.tenants().textOf(tenant);
        return text.length() + ":" + text + name;
    }

    /** A subscription outlasts the event that its thread may be handling. */
    private Map<String, String> contextOfThread(Topics topics) {
        Map<String, String> context = new HashMap<>(topics.parts.contexts().capture(name));
        context.remove(HandledNames.HEADER);
        return Map.copyOf(context);
    }

    private Reader subscribe(
            Topics topics, Map<String, String> context, Reader.Wanted wanted, Flow.Subscriber<Object> to) {
        CallerContexts contexts = topics.parts.contexts();
        return topics.subscribe(keyOf(contexts, contexts.tenants().in(context)), wanted, to);
    }

    @Override
    public Subscription subscribe(Consumer<? super T> onMessage) {
        Topics topics = node.get();
        return subscribe(topics, handlers(onMessage, gap -> {
            if (gap.reason() != StreamEndedException.Reason.UNREADABLE) { // that was logged already
                topics.warnings.warn(gap.describeFor(name));
            }
        }));
    }

    @Override
    public Subscription subscribe(Consumer<? super T> onMessage, Runnable onMissed) {
        return subscribe(node.get(), handlersOf(onMessage, onMissed));
    }

    private Subscription subscribe(Topics topics, Consumer<Object> handlers) {
        Map<String, String> context = contextOfThread(topics);
        Reader reader = subscribe(
                topics,
                context,
                new Reader.Wanted(name, type, context, false, null),
                new Callbacks(name, handlers, topics.parts.time()));
        startAndWait(reader);
        return reader::cancel;
    }

    private static void startAndWait(Reader reader) {
        reader.start();
        try {
            reader.begun().get(Topics.CONFIRMATION_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a subscription begins before all nodes have confirmed it", e);
        }
        reader.begun().complete(null); // a later confirmation is then a gap
    }

    /** Passes each element of {@link #withGaps} to one of the two handlers. */
    public Consumer<Object> handlersOf(Consumer<? super T> onMessage, Runnable onMissed) {
        Objects.requireNonNull(onMissed, "onMissed");
        return handlers(onMessage, gap -> {
            LOG.debug("{}", gap.describeFor(name));
            onMissed.run();
        });
    }

    private Consumer<Object> handlers(Consumer<? super T> onMessage, Consumer<Gap> onGap) {
        Objects.requireNonNull(onMessage, "onMessage");
        return element -> {
            if (element instanceof Gap gap) {
                onGap.accept(gap);
            } else {
                onMessage.accept(type.cast(element));
            }
        };
    }

    /**
     * The messages and gaps for a child, which restores its context itself. Subscribing waits like that of a callback.
     * A thread without a tenant is refused here.
     */
    public Flow.Publisher<Object> withGaps() {
        Topics topics = node.get();
        CallerContexts contexts = topics.parts.contexts();
        String key = keyOf(contexts, shared ? null : contexts.currentTenant(name));
        Reader.Wanted wanted = new Reader.Wanted(name, type, Map.of(), false, null);
        return subscriber -> startAndWait(topics.subscribe(key, wanted, ofObjects(subscriber)));
    }

    @Override
    public Flow.Publisher<T> stream() {
        return publisher(null);
    }

    @Override
    public Flow.Publisher<T> stream(Supplier<? extends @Nullable T> current) {
        return publisher(Objects.requireNonNull(current, "current"));
    }

    private Flow.Publisher<T> publisher(@Nullable Supplier<?> current) {
        Topics topics = node.get();
        Map<String, String> ofCreator = contextOfThread(topics);
        return subscriber -> {
            Objects.requireNonNull(subscriber, "subscriber");
            Reader reader;
            try {
                Map<String, String> context = new HashMap<>(ofCreator);
                context.putAll(contextOfThread(topics));
                reader = subscribe(
                        topics, context, new Reader.Wanted(name, type, context, true, current), ofObjects(subscriber));
            } catch (RuntimeException e) {
                subscriber.onSubscribe(REFUSED);
                subscriber.onError(
                        e instanceof SupervisorClosedException
                                ? new StreamEndedException(Gap.CLOSED.reason(), Gap.CLOSED.describeFor(name), e)
                                : e);
                return;
            }
            var unused = reader.begun().thenRunAsync(reader::startInContext, topics.parts.subscribers());
        };
    }

    @SuppressWarnings("unchecked") // the reader checks the type of each message
    private static Flow.Subscriber<Object> ofObjects(Flow.Subscriber<?> subscriber) {
        return (Flow.Subscriber<Object>) subscriber;
    }

    @Override
    public String toString() {
        return "Topic[" + name + (shared ? ", shared by tenants" : "") + "]";
    }
}
