package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The accounts, the application and the load that the benchmarks of calls share. It uses only the API that release 0.7.0 has too. */
final class Deposits {

    static final String PROFILE = "transactions";

    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private Deposits() {}

    static List<Account> children(DistributedSupervisor supervisor, String type) {
        return IntStream.range(0, 16)
                .mapToObj(number -> supervisor.entity(type, "child-" + number, Account.class))
                .toList();
    }

    static ConfigurableApplicationContext start(Class<?> application, String... profiles) {
        return new SpringApplicationBuilder(application)
                .profiles(profiles)
                .properties(
                        "spring.main.banner-mode=off",
                        "logging.config=classpath:logback-warnings.xml",
                        "spring.datasource.url=" + DatabaseServer.current().url(),
                        "spring.datasource.username=" + DatabaseServer.current().user,
                        "distributed-supervisor.call-timeout=1m",
                        "spring.application.name=transactions")
                .run();
    }

    static double perSecond(int callers, List<Account> accounts) {
        long begin = System.nanoTime();
        LongAdder calls = new LongAdder();
        IntFunction<CompletableFuture<?>> caller = number -> CompletableFuture.runAsync(
                () -> {
                    for (; System.nanoTime() - begin < ROUND_NANOS; calls.increment()) {
                        accounts.get(number % accounts.size()).deposit(1);
                    }
                },
                task -> new Thread(task).start());
        CompletableFuture.allOf(IntStream.range(0, callers).mapToObj(caller).toArray(CompletableFuture<?>[]::new))
                .join();
        return calls.sum() * 1e9 / (System.nanoTime() - begin);
    }

    static void book(JdbcTemplate jdbc, String account, long amount) {
        jdbc.update("INSERT INTO booking (account, amount) VALUES (?, ?)", account, amount);
    }

    @EnableAutoConfiguration
    static class Application {}

    interface Account {
        /** Returns the new balance. */
        long deposit(long amount);
    }

    @Profile(PROFILE) // the applications of the other benchmarks search this package too
    @Durable(transactional = true)
    @SupervisedChild(value = "account", onDemand = true)
    static class AccountChild implements Account, Child, Stateful<Long> {

        private final JdbcTemplate jdbc;
        private String id = "";
        private long balance;

        AccountChild(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        public void onStart(ChildContext context) {
            id = context.id();
        }

        @Override
        @Transactional
        public long deposit(long amount) {
            book(jdbc, id, amount);
            balance += amount;
            return balance;
        }

        @Override
        public Long captureState() {
            return balance;
        }

        @Override
        public void restoreState(Long saved) {
            balance = saved;
        }
    }
}
