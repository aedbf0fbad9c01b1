package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import io.github.distributedsupervisor.internal.bridge.WatchSource;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.topics.NamedTopic;
import io.github.distributedsupervisor.internal.topics.Topics;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.test.internal.transactions.MemoryMessages;
import io.github.distributedsupervisor.test.internal.transactions.MessageRows;
import io.github.distributedsupervisor.test.internal.transactions.TransactionsWithoutSql;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The durable messages that a child which is tested alone sends and receives. */
final class ProbedMessages implements LocalSending {

    /** Stands for the listeners, which a child that is tested alone does not know. */
    private static final DurableListener.Selected ANY_LISTENER =
            new DurableListener.Selected("~listener", AnyListener.class.getMethods()[0], null);

    private interface AnyListener {

        @SuppressWarnings("UnusedMethod") // only its signature is saved
        void on(Object event);
    }

    private static final String NO_SUPERVISOR =
            "a child that is tested alone has no supervisor; give it what it needs of one by its"
                    + " constructor, or use @SupervisorClusterTest";

    /** Has the messages to the child. */
    final ProbedWatches watches = new ProbedWatches();

    final MemoryMessages inbox = tableOf(new MessageRows());

    private final List<SentMessage> sent = new ArrayList<>();
    private final List<Object> published = new ArrayList<>();
    private final MemoryMessages outbox = tableOf(new MessageRows(this::note));
    private final DefaultCodec codec;
    private final CallerContexts contexts;
    private final Time time;
    private final Class<?> ofChild;
    private final Supplier<ProbedLife> life;
    private final ChildTypes types;
    private final Topics topics;

    ProbedMessages(
            DefaultCodec codec, CallerContexts contexts, Time time, Class<?> ofChild, Supplier<ProbedLife> life) {
        this.codec = codec;
        this.contexts = contexts;
        this.time = time;
        this.ofChild = ofChild;
        this.life = life;
        this.types = new ChildTypes(Map.of(), Map.of(), codec, SizeLimits.NONE, null);
        types.listenerSelection = event -> List.of(ANY_LISTENER);
        this.topics = new Topics(new Topics.Parts(
                Topics.Nodes.ALONE,
                codec,
                contexts,
                () -> null,
                task -> {
                    life.get().thread.execute(task);
                    life.get().thread.runAll();
                },
                time,
                ProbedNode.SETTINGS));
    }

    <T> Topic<T> topic(String name, Class<T> type) {
        return NamedTopic.of(name, type, () -> topics);
    }

    private static MemoryMessages tableOf(MessageRows rows) {
        return new MemoryMessages(() -> rows, TransactionsWithoutSql::new, MessagePolicies.USUAL);
    }

    private void note(MessageTable.NewMessage message) {
        SentMessage described = describe(message);
        if (described.type().equals(ANY_LISTENER.listener())) {
            published.add(Objects.requireNonNull(described.arguments().get(0)));
        } else {
            sent.add(described);
        }
    }

    List<Object> published() {
        return List.copyOf(published);
    }

    boolean isWaiting(String name) {
        return Stream.of(NameRules.OF_EVENT, NameRules.OF_MESSAGE)
                .anyMatch(kind -> outbox.rows().get().hasName(NameRules.stored(kind, null, name)));
    }

    List<SentMessage> sent() {
        return List.copyOf(sent);
    }

    /** A supervisor that has nothing but {@code topic}, and for a transactional child {@code messages()} and {@code events()}. */
    DistributedSupervisor supervisor() {
        boolean sends = ChildClass.of(ofChild).transactional();
        return (DistributedSupervisor) Proxy.newProxyInstance(
                DistributedSupervisor.class.getClassLoader(),
                new Class<?>[] {DistributedSupervisor.class, WatchSource.class},
                (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == WatchSource.class) {
                        return method.invoke(watches, arguments);
                    }
                    if (method.getName().equals("topic")) {
                        return topic((String) arguments[0], (Class<?>) arguments[1]);
                    }
                    if (sends && method.getName().equals("messages")) {
                        return MessageSender.of(this);
                    }
                    if (sends && method.getName().equals("events")) {
                        return MessageSender.of(this).events();
                    }
                    throw new IllegalStateException(NO_SUPERVISOR);
                });
    }

    /** A proxy whose methods each insert a message to the child, and then run an action. The child's name needs no type. */
    <T> T to(String child, Class<T> api, Runnable then) {
        Object identity = new Object();
        return api.cast(Proxy.newProxyInstance(
                api.getClassLoader(), new Class<?>[] {api}, (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(identity, arguments);
                    }
                    insert(child, api, method, arguments == null ? new Object[0] : arguments);
                    then.run();
                    return null;
                }));
    }

    private void insert(String child, Class<?> api, Method method, Object[] arguments) {
        if (method.getReturnType() != void.class) {
            throw new IllegalArgumentException(
                    method.getName() + " cannot be sent as a durable message, because it has a"
                            + " result, which nobody would get. Only void methods can");
        }
        byte[] encoded = codec.encodeDurable(arguments, List.of(api, ofChild));
        MessageContent content =
                new MessageContent(UUID.randomUUID(), ChildMethods.signatureOf(method), Map.of(), encoded);
        inbox.insert(new MessageTable.NewMessage(child, time.epochMillis(), false, content.toBytes()));
    }

    /** A child that is tested alone knows no other type, so the interface stands for it. */
    @Override
    public String typeWith(Class<?> api, String method) {
        return api.isAssignableFrom(ofChild) ? ChildSpec.typeOf(ofChild) : api.getSimpleName();
    }

    @Override
    public List<Class<?>> ownClasses() {
        return List.of(ofChild);
    }

    @Override
    public @Nullable HostedChild find(String child) {
        return life.get().host.find(child);
    }

    @Override
    public ChildTypes types() {
        return types;
    }

    @Override
    public CallerContexts contexts() {
        return contexts;
    }

    @Override
    public MessageTable table() {
        return outbox;
    }

    @Override
    public Settings settings() {
        return ProbedNode.SETTINGS;
    }

    @Override
    public Time time() {
        return time;
    }
}
