package io.github.distributedsupervisor.boot.backlog;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;

/** Orders, wallets and the manual's mails. A test decides what the provider of the mails does. */
@EnableAutoConfiguration
class Shop {

    /** Gets the name of the node and the address. */
    static volatile BiConsumer<String, String> provider = (node, address) -> {};

    static final Set<Long> BROKEN_AMOUNTS = ConcurrentHashMap.newKeySet();
    static final Map<String, Integer> STARTS = new ConcurrentHashMap<>();

    interface Mail {
        void send(String address);

        void sendInTransaction(String address);

        void sendWithinASecond(String address);
    }

    /** The orders whose reminders have failed, and those whose reminders have succeeded. */
    static final Set<String> PUT_OFF = ConcurrentHashMap.newKeySet();

    static final List<String> REMINDED = new CopyOnWriteArrayList<>();

    interface Wallet {
        void deposit(long amount);

        void depositLater(Duration delay, long amount);

        void grow(int bytes);

        /** Sets a reminder that deposits 1, unless that amount is broken. */
        void remind(Duration delay);

        void close();

        long balance();
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "mail", onDemand = true, expireAfter = "10m")
    static class MailChild implements Mail, Child {
        private String node;

        @Override
        public void onStart(ChildContext context) {
            node = context.node().name();
        }

        @Override
        public void send(String address) {
            provider.accept(node, address);
        }

        @Override
        @Transactional
        public void sendInTransaction(String address) {
            send(address);
        }

        @Override
        @Transactional(timeout = 1)
        public void sendWithinASecond(String address) {
            send(address);
        }
    }

    @SupervisedChild(value = "text-message", onDemand = true)
    static class TextChild extends MailChild {}

    record Letter(String address) {}

    @DurableEventListener("post")
    void on(Letter letter) {
        provider.accept("", letter.address());
    }

    record Saved(long balance, String ballast) {}

    @Durable(transactional = true)
    @SupervisedChild(value = "order", onDemand = true, passivateAfter = "10m")
    static class OrderChild implements Wallet, Child, Stateful<Saved> {
        private Saved state = new Saved(0, "");
        ChildContext context;

        @Override
        public void onStart(ChildContext started) {
            context = started;
            STARTS.merge(started.id(), 1, Integer::sum);
        }

        @Override
        @Transactional
        public void deposit(long amount) {
            if (BROKEN_AMOUNTS.contains(amount)) {
                throw new IllegalStateException("cannot book " + amount);
            }
            state = new Saved(state.balance() + amount, state.ballast());
        }

        @Override
        public void depositLater(Duration delay, long amount) {
            context.supervisor()
                    .messages()
                    .after(delay)
                    .to(MessageTable.typeOf(context.name()), context.id(), Wallet.class)
                    .deposit(amount);
        }

        @Override
        public void remind(Duration delay) {
            context.remind("deposit", delay);
        }

        @Override
        public void onSchedule(Due due) {
            if (BROKEN_AMOUNTS.contains(1L)) {
                PUT_OFF.add(context.id());
                throw RetryLaterException.after(Duration.ofSeconds(40), "the provider is down");
            }
            state = new Saved(state.balance() + 1, state.ballast());
            REMINDED.add(context.id());
        }

        @Override
        public void grow(int bytes) {
            state = new Saved(state.balance(), "x".repeat(bytes));
        }

        @Override
        public void close() {
            context.terminate();
        }

        @Override
        public long balance() {
            return state.balance();
        }

        @Override
        public Saved captureState() {
            return state;
        }

        @Override
        public void restoreState(Saved saved) {
            state = saved;
        }
    }

    @SupervisedChild(value = "wallet", onDemand = true, expireAfter = "300ms")
    static class WalletChild extends OrderChild {}

    /** Asks the provider before each deposit. */
    @SupervisedChild(value = "purse", onDemand = true)
    static class PurseChild extends OrderChild {
        @Override
        @Transactional
        public void deposit(long amount) {
            provider.accept("", context.id());
            super.deposit(amount);
        }
    }

    static List<String> properties(List<String> database, String... own) {
        Stream<String> usual = Stream.of("store.initialize-schema=always", "cluster.name=shop-" + UUID.randomUUID());

        return Stream.concat(
                        Stream.concat(database.stream(), Stream.of("supervisor-test.database=application")),
                        Stream.concat(usual, Stream.of(own)).map(each -> "distributed-supervisor." + each))
                .toList();
    }

    static void pause(long millis) {
        CompletableFuture.runAsync(
                        () -> {}, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run))
                .join();
    }
}
