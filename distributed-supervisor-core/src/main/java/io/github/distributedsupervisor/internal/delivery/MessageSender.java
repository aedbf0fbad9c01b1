package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.bridge.ApplicationThread;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyText;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.Messenger;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.HandledNames;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.DurableCodec;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Checks and encodes durable messages, and inserts them in the transaction of their sender. Any thread. */
public record MessageSender(
        SendingNode parts, Duration delay, @Nullable String name)
        implements DurableMessages, DurableListener.Publisher {

    private static final Duration LONGEST_DELAY = Duration.ofDays(36_500);

    private static final int LONGEST_NAME = 1_000;

    public MessageSender(SendingNode parts, Duration delay) {
        this(parts, delay, null);
    }

    /** Refuses null, which stands for a set-up without durable messages. */
    public static MessageSender of(@Nullable SendingNode node) {
        if (node == null) {
            throw new IllegalStateException(
                    "durable messages need the database set-up: give the application a DataSource");
        }
        return new MessageSender(node, Duration.ZERO);
    }

    /** What all senders of a node share. {@code observing} is null without an observer. */
    public record Parts(
            NodeContext context,
            ChildTypes types,
            ChildHost host,
            TenantScope scope,
            @Nullable Observing observing,
            MessageTable table,
            PostOffice office,
            Borrower borrower)
            implements SendingNode {

        @Override
        public CallerContexts contexts() {
            return scope.contexts();
        }

        @Override
        public Settings settings() {
            return context.settings();
        }

        @Override
        public Time time() {
            return context.time();
        }

        @Override
        public @Nullable HostedChild find(String child) {
            return host.find(child);
        }

        @Override
        public boolean isKnownElsewhere(String type) {
            return !context.directory().view().nodesFor(type).isEmpty();
        }

        @Override
        public Runnable sending(MessageTable.NewMessage message, boolean creates) {
            office.sweep.sent();
            if (ApplicationThread.isCurrent()) {
                context.directory().countTraffic();
            }
            String receiver = message.receiver(); // the hint must not keep the content in memory
            return message.delayed() ? () -> {} : () -> office.committed(receiver, creates);
        }
    }

    @Override
    public <T> T to(Class<T> api, String id) {
        return to(parts.typeWith(api, "to"), id, api);
    }

    @Override
    public <T> T toExisting(Class<T> api, String id) {
        return toExisting(parts.typeWith(api, "toExisting"), id, api);
    }

    @Override
    public MessageSender after(Duration newDelay) {
        if (newDelay.compareTo(LONGEST_DELAY) > 0) {
            throw new IllegalArgumentException("the delay of a message must be at most 100 years, but is " + newDelay);
        }
        return new MessageSender(parts, newDelay.isNegative() ? Duration.ZERO : newDelay, name);
    }

    @Override
    public MessageSender named(String newName) {
        Objects.requireNonNull(newName, "the name of an event or a message must not be null");
        if (newName.isEmpty() || newName.length() > LONGEST_NAME) {
            throw new IllegalArgumentException("the name of an event or a message must have 1 to " + LONGEST_NAME
                    + " characters, but has " + newName.length());
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(newName)) { // its hash would be that of a name with '?'
            throw new IllegalArgumentException(
                    "the name of an event or a message must not contain half of a surrogate pair");
        }
        return new MessageSender(parts, delay, newName);
    }

    @Override
    public void cancel(String cancelled) {
        named(cancelled).publication(NameRules.OF_MESSAGE, MessageTable.NOBODY).insert();
    }

    public DurableEvents events() {
        return new EventSender(this);
    }

    @Override
    public void selectWith(DurableListener.Selection selection) {
        parts.types().listenerSelection = selection;
    }

    /** Refuses a child that could not send. */
    Publication publication(String kind, String receiver) {
        if (name == null) {
            return new Publication(parts);
        }
        requireSender(receiver, kind.equals(NameRules.OF_EVENT));
        return new Publication(parts, kind, name, receiver);
    }

    @Override
    public <T> T to(String type, String id, Class<T> api) {
        return proxy(type, id, api, true);
    }

    @Override
    public <T> T toExisting(String type, String id, Class<T> api) {
        return proxy(type, id, api, false);
    }

    @Override
    public void inBulk(Runnable sends) {
        parts.table().inBulk(sends);
    }

    @Override
    public void publish(String listener, Method method, Object event, @Nullable KeyText key) {
        publish(new DurableListener.Selected(listener, method, key), event, null);
    }

    /** @param with null to insert the row at once */
    void publish(DurableListener.Selected to, Object event, @Nullable Publication with) {
        send(
                to.listener() + ":" + DurableListener.ID,
                to.method(),
                new Object[] {event},
                null,
                Map.of(MessageContent.PUBLISHER, owner()),
                to.key(),
                with);
    }

    private long hashOf(KeyText key, String receiver) {
        long plain = KeyRows.hashOf(key.text());
        Tenants tenants = parts.contexts().tenants();
        if (!tenants.exist() || tenants.upgrade.isPending()) {
            return plain;
        }
        String tenant = parts.contexts().currentTenant(MessageTable.typeOf(receiver));
        return KeyRows.ofTenant(plain, tenant == null ? null : tenants.textOf(tenant));
    }

    @Override
    public void allow(String packageName) {
        if (parts.types().codec() instanceof DurableCodec codec) {
            codec.allow(packageName);
        }
    }

    @Override
    public void checkEvents(String listener, Method method) {
        if (parts.types().codec() instanceof DurableCodec codec) {
            codec.checkEvent(method.getGenericParameterTypes()[0]);
        }
    }

    private static String describeListener(String name) {
        return "the durable listener '" + name + "'";
    }

    private <T> T proxy(String type, String id, Class<T> api, boolean creates) {
        String receiver = EntityName.of(type, id);
        requireReceiver(type, api);
        return api.cast(Proxy.newProxyInstance(
                api.getClassLoader(), new Class<?>[] {api}, (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() != Object.class) {
                        sendTo(receiver, method, arguments == null ? new Object[0] : arguments, creates);
                        return null;
                    }
                    return switch (method.getName()) {
                        case "equals" -> isSame(proxy, arguments[0]);
                        case "hashCode" -> System.identityHashCode(proxy);
                        default -> "messages to " + receiver;
                    };
                }));
    }

    /** The receiver depends on the tenant of each send, because a bean can keep the proxy. */
    private void sendTo(String plain, Method method, @Nullable Object[] arguments, boolean creates) {
        TenantScope.Address address =
                parts.scope().addressOf(plain, parts.contexts().currentTenant(plain));
        String receiver =
                address.owner() != null && parts.contexts().tenants().upgrade.isPending() ? plain : address.name();
        String owner = owner();
        Map<String, String> headers = new HashMap<>(owner.isEmpty() ? Map.of() : Map.of(MessageContent.SENDER, owner));
        if (TenantNames.isShortened(receiver)) {
            headers.put(MessageContent.RECEIVER, plain);
        }
        send(receiver, method, arguments, onlyFor(address, creates), headers, null, null);
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static boolean isSame(Object proxy, @Nullable Object other) {
        return proxy == other;
    }

    /** A node that lacks the class can only tell whether another node has the type. */
    private void requireReceiver(String type, Class<?> api) {
        if (!api.isInterface()) {
            throw new IllegalArgumentException(
                    api.getName() + " is no interface; send a message through an interface of the child");
        }
        if (!parts.types().knows(type) && !parts.isKnownElsewhere(type)) {
            throw new UnknownChildTypeException(
                    type,
                    "nothing was sent, because no node knows the child type '" + type + "'; this one knows "
                            + parts.types().known());
        }
        if (parts.types().listenerOf(type) != null) {
            throw new IllegalArgumentException(
                    "'" + type + "' is a durable listener, which gets no messages. Publish an event instead");
        }
        parts.types().classOf(type).ifPresent(receiver -> {
            if (!ChildClass.of(receiver).transactional()) {
                throw new IllegalArgumentException(
                        "children of the type '" + type
                                + "' cannot receive durable messages, because " + receiver.getName()
                                + " is not transactional. Annotate it with @SupervisedEntity or @Durable(transactional = true)");
            }
            if (!api.isAssignableFrom(receiver)) {
                throw new IllegalArgumentException(
                        "children of the type '" + type + "' cannot receive these messages, because "
                                + receiver.getName() + " does not implement " + api.getName());
            }
        });
    }

    /** See {@link MessageContent#onlyFor()}. */
    private @Nullable UUID onlyFor(TenantScope.Address receiver, boolean creates) {
        String current = CurrentChild.name();
        HostedChild self = receiver.isAmong(List.of(current)) ? parts.find(current) : null;
        if (self != null) {
            return self.record().startId();
        }
        return creates ? null : MessageContent.ANY_LIFE;
    }

    /** The entity or worker that this thread runs, whose purge must find what it sends. Empty for any other code. */
    private String owner() {
        String child = CurrentChild.name();
        HostedChild hosted = child.isEmpty() ? null : parts.find(child);
        return hosted != null
                        && parts.types().kindOf(hosted.record().spec().type()).canHaveState()
                ? child
                : "";
    }

    private void send(
            String receiver,
            Method method,
            @Nullable Object[] arguments,
            @Nullable UUID onlyFor,
            Map<String, String> origin,
            @Nullable KeyText key,
            @Nullable Publication with) {
        long hash = key == null ? KeyRows.NONE : hashOf(key, receiver);
        String signature = ChildMethods.signatureOf(method);
        if (method.getReturnType() != void.class) {
            throw new IllegalArgumentException(signature + " cannot be sent to child '" + EntityName.readable(receiver)
                    + "' as a durable message, because"
                    + " it has a result, which nobody would get. Only void methods can");
        }
        boolean isEvent = origin.containsKey(MessageContent.PUBLISHER);
        requireSender(receiver, isEvent);
        byte[] encoded = encode(receiver, method, arguments, isEvent);
        Publication rows = with != null ? with : publication(NameRules.OF_MESSAGE, receiver);
        Map<String, String> context = parts.contexts().capture(receiver);
        MessageObserver.Sending sending = observe(receiver, signature);
        try {
            Map<String, String> headers =
                    new HashMap<>(Messenger.merged(sending == null ? Map.of() : sending.headers(), context));
            headers.putAll(origin);
            if (!delay.isZero()) {
                headers.remove(HandledNames.HEADER); // it is no part of the work that is due now
            }
            if (isEvent || receiver.equals(CurrentChild.name())) {
                headers.remove(Tenants.MISSING); // it is the work of a listener, or the child's own
            }
            if (rows.name != null) {
                headers.put(MessageContent.NAME, rows.name);
            }
            rows.add(
                    new MessageTable.NewMessage(
                            receiver,
                            rows.dueAfter(delay),
                            !delay.isZero(),
                            new MessageContent(UUID.randomUUID(), signature, headers, encoded, onlyFor).toBytes(),
                            hash,
                            rows.name,
                            key == null || rows.name != null ? KeyVariants.ANY : key.variant()),
                    onlyFor == null);
            if (with == null) {
                rows.insert();
            }
        } catch (RuntimeException e) {
            ended(sending, e);
            throw e;
        }
        ended(sending, null);
    }

    /** Refuses a child whose state could be lost after the message is committed. */
    private void requireSender(String receiver, boolean isEvent) {
        List<String> running = CurrentChild.waiting();
        HostedChild sender = running.isEmpty() || CurrentChild.outgoing() != null
                ? null
                : parts.find(running.get(running.size() - 1));
        if (sender == null || maySendAlone(sender.record().spec().type(), receiver, isEvent)) {
            return;
        }
        String type = MessageTable.typeOf(receiver);
        String what = isEvent
                ? "publish an event for " + describeListener(type)
                : "send a durable message to child '" + receiver + "'";
        throw new IllegalStateException("child '" + EntityName.readable(sender.name) + "' cannot "
                + (receiver.equals(MessageTable.NOBODY) ? "cancel an event or a message" : what)
                + ", because that would not commit with its state. Annotate its class with @Durable(transactional = true),"
                + " and send from a method or a run, not from onStart or onStop"
                + (isEvent ? ". Another worker can publish in a @Transactional method, together with its SQL" : ""));
    }

    /** An event in a worker's ordinary transaction belongs to the SQL, which also commits without the worker's state. */
    private boolean maySendAlone(String senderType, String receiver, boolean isEvent) {
        if (!parts.types().kindOf(senderType).canHaveState()) {
            return true;
        }
        Class<?> sender = parts.types().classOf(senderType).orElse(null);
        if (sender == null
                || ChildClass.of(sender).entity()
                || ChildClass.of(sender).transactional()) {
            return false;
        }
        return !Stateful.class.isAssignableFrom(sender)
                || (isEvent && parts.table().hasTransaction(receiver));
    }

    private byte[] encode(String receiver, Method method, @Nullable Object[] arguments, boolean isEvent) {
        String type = MessageTable.typeOf(receiver);
        List<Class<?>> ownClasses = new ArrayList<>(parts.ownClasses());
        ownClasses.add(method.getDeclaringClass());
        if (isEvent) {
            Optional.ofNullable(parts.types().listenerOf(type)).ifPresent(here -> ownClasses.add(here.beanClass()));
            ownClasses.add(Objects.requireNonNull(arguments[0]).getClass());
        } else {
            parts.types().classOf(type).ifPresent(ownClasses::add);
        }
        byte[] encoded;
        try {
            encoded = parts.types().codec() instanceof DurableCodec codec
                    ? codec.encodeDurable(arguments, ownClasses)
                    : parts.types().codec().encode(arguments);
            parts.settings().sizeLimits().checkMessage(isEvent ? "an event" : "the arguments", receiver, encoded);
            if (arguments.length > 0) {
                parts.types().codec().decode(encoded); // it is kept, so it must be readable
            }
        } catch (MessageTooLargeException e) {
            throw e;
        } catch (InvalidMessageException e) {
            String what = isEvent ? "the event" : "an argument of " + ChildMethods.signatureOf(method);
            String target = isEvent ? describeListener(type) : "child '" + receiver + "'";
            throw new InvalidMessageException(what + " cannot be sent to " + target + ": " + e.getMessage(), e);
        }
        return encoded;
    }

    private MessageObserver.@Nullable Sending observe(String receiver, String signature) {
        Observing observing = parts.observing();
        return observing == null
                ? null
                : observing.sending(
                        receiver,
                        Envelope.Kind.INVOKE_CAST,
                        Payload.ofCall(new Object[] {signature}, parts.types().codec()));
    }

    private static void ended(MessageObserver.@Nullable Sending sending, @Nullable Throwable failure) {
        if (sending != null) {
            sending.ended(failure);
        }
    }
}
