package io.github.distributedsupervisor.boot.durable;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** A process of {@link PostgresDurableIT}. It takes commands on its standard input, and ends with that. */
@SpringBootApplication
class AccountNode {

    static final int ACCOUNTS = 16;

    record Balance(long increments) {}

    @Durable
    @SupervisedChild("account")
    static class Account implements Child, Stateful<Balance> {
        private long increments;

        @Override
        public Object onCall(Object amount) {
            increments += (Long) amount;
            return increments;
        }

        @Override
        public Balance captureState() {
            return new Balance(increments);
        }

        @Override
        public void restoreState(Balance state) {
            increments = state.increments();
        }
    }

    public static void main(String[] arguments) throws Exception {
        try {
            ApplicationContext context = SpringApplication.run(AccountNode.class, arguments);
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                switch (command) {
                    case "start" -> start(supervisor);
                    case "load" -> load(supervisor);
                    default -> compare(supervisor, context.getBean(JdbcTemplate.class));
                }
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static void start(DistributedSupervisor supervisor) {
        for (int i = 0; i < ACCOUNTS; i++) {
            supervisor.getOrStart("account-" + i, ChildSpec.of(Account.class));
        }
    }

    /** Prints each answer. A lost increment shows as a number that is answered twice. */
    private static void load(DistributedSupervisor supervisor) {
        for (int i = 0; i < ACCOUNTS; i++) {
            String name = "account-" + i;
            Thread caller = new Thread(() -> {
                while (true) {
                    try {
                        System.out.println("ANSWER " + name + " " + supervisor.call(name, 1L) + " .");
                    } catch (SupervisorException e) {
                        System.out.println("FAILED " + e.getClass().getSimpleName());
                        release(supervisor, name);
                    }
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
            });
            caller.setDaemon(true);
            caller.start();
        }
    }

    /** A child that was on several of the killed nodes is suspected of having killed them. */
    private static void release(DistributedSupervisor supervisor, String name) {
        try {
            supervisor.releaseFromQuarantine(name);
        } catch (SupervisorException e) {
            System.out.println("not released: " + e);
        }
    }

    /** Takes turns with a plain update on the same pool. The first rounds warm up. */
    private static void compare(DistributedSupervisor supervisor, JdbcTemplate jdbc) throws Exception {
        jdbc.execute("DROP TABLE IF EXISTS plain_account");
        jdbc.execute("CREATE TABLE plain_account (id INT PRIMARY KEY, increments BIGINT)");
        IntStream.range(0, ACCOUNTS).forEach(id -> jdbc.update("INSERT INTO plain_account VALUES (?, 0)", id));
        for (int[] load : new int[][] {{ACCOUNTS, 1}, {1, 1}, {ACCOUNTS, ACCOUNTS}}) {
            List<Long> calls = new ArrayList<>();
            List<Long> updates = new ArrayList<>();
            for (int round = load[1] == ACCOUNTS ? -30 : -2; round < 5; round++) {
                long called = perSecond(load[0], load[1], id -> supervisor.call("account-" + id, 1L));
                if (round >= -2) {
                    long updated = perSecond(
                            load[0],
                            load[1],
                            id -> jdbc.update("UPDATE plain_account SET increments = increments + 1 WHERE id = ?", id));
                    calls.add(called);
                    updates.add(updated);
                }
            }
            System.out.printf(
                    Locale.ROOT,
                    "POSTGRESQL durable callers=%d accounts=%d calls_per_s=%d plain_updates_per_s=%d ratio=%.2f%n",
                    load[0],
                    load[1],
                    median(calls),
                    median(updates),
                    (double) median(calls) / median(updates));
        }
        System.out.println("COMPARED");
    }

    private static long median(List<Long> rounds) {
        return rounds.stream().skip(2).sorted().toList().get(2);
    }

    private static long perSecond(int callers, int accounts, IntConsumer action) throws Exception {
        LongAdder done = new LongAdder();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
        ExecutorService threads = Executors.newFixedThreadPool(callers);
        List<Future<?>> all = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            int id = i % accounts;
            all.add(threads.submit(() -> {
                for (; System.nanoTime() < end; done.increment()) {
                    action.accept(id);
                }
            }));
        }
        threads.shutdown();
        for (Future<?> each : all) {
            each.get();
        }
        return done.sum() / 2;
    }
}
