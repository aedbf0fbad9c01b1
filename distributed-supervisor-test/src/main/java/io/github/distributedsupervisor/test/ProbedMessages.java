package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.transactions.MessagePolicies;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable;
import io.github.distributedsupervisor.test.internal.transactions.MemoryMessages;
import io.github.distributedsupervisor.test.internal.transactions.MemoryTransactions;
import io.github.distributedsupervisor.test.internal.transactions.MessageRows;
import io.github.distributedsupervisor.test.internal.transactions.TransactionsWithoutSql;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The durable messages that a child which is tested alone sends and receives. */
final class ProbedMessages {

    static final String NO_SUPERVISOR =
            "a child that is tested alone has no supervisor; give it what it needs of one by its"
                    + " constructor, or use @SupervisorClusterTest";

    /** Has the messages to the child. */
    final MemoryMessages table;

    private final List<SentMessage> sent = new ArrayList<>();
    private final DefaultCodec codec;
    private final Time time;
    private final Class<?> ofChild;

    ProbedMessages(DefaultCodec codec, Time time, Class<?> ofChild) {
        this.ofChild = ofChild;
        MessageRows rows = new MessageRows();
        TransactionsWithoutSql transactions = new TransactionsWithoutSql();
        this.table = new MemoryMessages(() -> rows, () -> transactions, MessagePolicies.USUAL);
        this.codec = codec;
        this.time = time;
    }

    List<SentMessage> sent() {
        return List.copyOf(sent);
    }

    /** A supervisor that has nothing but {@code messages()}. */
    DistributedSupervisor supervisor() {
        if (!ChildClass.of(ofChild).transactional()) {
            throw new IllegalStateException(NO_SUPERVISOR);
        }
        return (DistributedSupervisor) Proxy.newProxyInstance(
                DistributedSupervisor.class.getClassLoader(),
                new Class<?>[] {DistributedSupervisor.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("messages")) {
                        return new Sender(Duration.ZERO);
                    }
                    throw new IllegalStateException(NO_SUPERVISOR);
                });
    }

    /** A child that is tested alone knows no other type, so the interface stands for it. */
    private String typeWith(Class<?> api) {
        return api.isAssignableFrom(ofChild) ? ChildSpec.typeOf(ofChild) : api.getSimpleName();
    }

    private final class Sender implements DurableMessages {
        private final Duration delay;

        Sender(Duration delay) {
            this.delay = delay;
        }

        @Override
        public <T> T to(Class<T> api, String id) {
            return to(typeWith(api), id, api);
        }

        @Override
        public <T> T toExisting(Class<T> api, String id) {
            return to(typeWith(api), id, api);
        }

        @Override
        public DurableMessages after(Duration newDelay) {
            if (newDelay.isNegative()) {
                throw new IllegalArgumentException("the delay of a message must not be negative, but is " + newDelay);
            }
            return new Sender(newDelay);
        }

        @Override
        public <T> T toExisting(String type, String id, Class<T> api) {
            return to(type, id, api);
        }

        @Override
        public <T> T to(String type, String id, Class<T> api) {
            String receiver = EntityName.of(type, id);
            return proxy(api, (method, arguments) -> {
                List<Runnable> ofTurn = CurrentChild.outgoing();
                if (ofTurn == null) {
                    throw new IllegalStateException("a child can send a durable message, such as this one to '"
                            + receiver + "', only from a method or a run, not from onStart or onStop");
                }
                List<@Nullable Object> copies = Collections.unmodifiableList(
                        Arrays.asList((Object[]) Objects.requireNonNull(codec.decode(arguments))));
                SentMessage message = new SentMessage(type, id, method.getName(), copies, delay);
                Runnable commit = () -> sent.add(message);
                if (!MemoryTransactions.whenTurnCommits(commit)) {
                    ofTurn.add(() -> MemoryTransactions.whenTurnCommits(commit));
                }
            });
        }
    }

    /** A proxy whose methods each insert a message to the child, and then run an action. */
    <T> T to(String child, Class<T> api, Runnable then) {
        return proxy(api, (method, arguments) -> {
            MessageContent content =
                    new MessageContent(UUID.randomUUID(), ChildMethods.signatureOf(method), Map.of(), arguments);
            table.insert(new MessageTable.NewMessage(child, time.epochMillis(), false, content.toBytes()));
            then.run();
        });
    }

    /** @param send gets the encoded arguments */
    private <T> T proxy(Class<T> api, BiConsumer<Method, byte[]> send) {
        Object identity = new Object();
        return api.cast(Proxy.newProxyInstance(
                api.getClassLoader(), new Class<?>[] {api}, (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(identity, arguments);
                    }
                    if (method.getReturnType() != void.class) {
                        throw new IllegalArgumentException(
                                method.getName() + " cannot be sent as a durable message, because it has a"
                                        + " result, which nobody would get. Only void methods can");
                    }
                    Object[] values = arguments == null ? new Object[0] : arguments;
                    send.accept(method, codec.encodeDurable(values, List.of(api, ofChild)));
                    return null;
                }));
    }
}
