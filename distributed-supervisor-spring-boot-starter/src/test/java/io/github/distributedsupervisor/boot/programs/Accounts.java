package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.programs.Attempt.ListedException;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** Children for the scripted cases that are no {@link Program}. */
final class Accounts {

    /** The ids of the accounts whose next booking meets a deadlock. */
    static final Set<String> LOCKED = ConcurrentHashMap.newKeySet();

    /** How often the hourly method of each account has run. */
    static final Map<String, Integer> HOURLY_RUNS = new ConcurrentHashMap<>();

    /** The first step of an account's background work removes its entry, and waits for it. */
    static final Map<String, CompletableFuture<Boolean>> FIRST_STEPS = new ConcurrentHashMap<>();

    /** The {@code nanoTime} of each attempt of an account's reminder. */
    static final Map<String, List<Long>> REMINDED_AT = new ConcurrentHashMap<>();

    /** What the next {@code play} of each account does. */
    static final Map<String, Consumer<Base>> PLAYS = new ConcurrentHashMap<>();

    /** How often the one-time method of each account has run. */
    static final Map<String, Integer> SET_UPS = new ConcurrentHashMap<>();

    private Accounts() {}

    interface Account {
        void book(int amount);

        /** Debits this account, and calls the transactional one with the same id. */
        void pay(int amount);

        @Once
        void payOnce(int amount);

        void bookAndThrow(Ending ending) throws ListedException;

        void consume(int count);

        /** Books the number of the background steps so far. */
        void bookSteps();

        /** Sets a reminder that books 1, and asks three times for a retry. */
        void remind();

        void play(@RequestKey String key) throws ListedException;

        Flux<String> news();

        boolean hasReminder();

        int balance();
    }

    abstract static class Base implements Account, Child, Stateful<Integer> {

        ChildContext context;
        final Sinks.Many<String> news = Sinks.many().replay().all();
        int balance;
        private int steps;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        @Transactional
        public void book(int amount) {
            balance += amount;
            if (LOCKED.remove(context.id())) {
                throw Attempt.deadlock();
            }
        }

        @Override
        public void pay(int amount) {
            balance -= amount;
            context.supervisor().entity("account", context.id(), Account.class).book(amount);
        }

        @Override
        public void payOnce(int amount) {
            pay(amount);
        }

        @Override
        @Transactional
        public void bookAndThrow(Ending ending) {
            balance++;
            throw switch (ending) {
                case LISTED_EXCEPTION -> new ListedException();
                case RETRY_LATER -> new RetryLaterException("busy");
                case CONFLICT -> Attempt.deadlock();
                default -> new ArithmeticException("a real crash");
            };
        }

        @Override
        public void consume(int count) {
            context.consume(
                    JdkFlowAdapter.publisherToFlowPublisher(Flux.range(1, count)), this::step, failure -> {}, () -> {});
        }

        private void step(int number) {
            steps = number;
            if (number == 1) {
                FIRST_STEPS.remove(context.id()).join();
            }
        }

        @Override
        @Transactional
        public void bookSteps() {
            balance += steps;
        }

        @Override
        public void remind() {
            context.remind("interest", Duration.ZERO);
        }

        @Override
        @Transactional
        public void play(String key) {
            PLAYS.remove(context.id()).accept(this);
        }

        @Override
        public Flux<String> news() {
            return news.asFlux().startWith(Actor.OPEN).publishOn(Schedulers.single());
        }

        @Override
        public boolean hasReminder() {
            return !context.reminders().isEmpty();
        }

        @Override
        @Transactional
        public void onSchedule(Due due) {
            balance++;
            List<Long> attempts = REMINDED_AT.get(context.id());
            attempts.add(System.nanoTime());
            if (attempts.size() <= 3) {
                throw new RetryLaterException("busy");
            }
        }

        @Override
        public int balance() {
            return balance;
        }

        @Override
        public Integer captureState() {
            return balance;
        }

        @Override
        public void restoreState(Integer saved) {
            balance = saved;
        }
    }

    @Durable(separateSql = true)
    @SupervisedChild(value = "wallet", onDemand = true)
    static class DurableAccount extends Base {}

    @Durable(transactional = true)
    @SupervisedChild(value = "account", onDemand = true)
    static class TransactionalAccount extends Base {
        final DistributedSupervisor injected;

        TransactionalAccount(DistributedSupervisor injected) {
            this.injected = injected;
        }
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "savings", onDemand = true)
    static class SavingsAccount extends Base {

        @Scheduled(initialDelay = 0)
        public void setUp() {
            SET_UPS.merge(context.id(), 1, Integer::sum);
        }

        @Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
        public void hourly() {
            HOURLY_RUNS.merge(context.id(), 1, Integer::sum);
        }
    }
}
