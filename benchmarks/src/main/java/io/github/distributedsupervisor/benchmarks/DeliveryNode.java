package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.SupervisedChild;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A process of {@link DeliveryBenchmark}. It uses only the API of release 0.4.0. */
final class DeliveryNode {

    private static final String PROFILE = "delivery";
    private static final int RUNNING = 100;
    private static final int SENDERS = 16;
    private static final Semaphore ARRIVED = new Semaphore(0);

    private final DistributedSupervisor supervisor;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    enum Kind {
        SUPERVISOR
    }

    enum Command {
        AWAIT_NODES,
        /** Delayed messages in one transaction. */
        SEND_TOGETHER,
        /** One after the other, each with a mail to a new receiver. */
        ORDER,
        ORDER_WITH_TRANSACTIONAL_RECEIVER,
        /** Answers with the messages per second. */
        SEND_TO_RUNNING,
        /** Answers with the 99th percentile, in milliseconds. */
        CALL,
        NEWSLETTER
    }

    private DeliveryNode(ApplicationContext context) {
        supervisor = context.getBean(DistributedSupervisor.class);
        jdbc = context.getBean(JdbcTemplate.class);
        transaction = context.getBean(TransactionTemplate.class);
        jdbc.execute("CREATE TABLE orders (id TEXT PRIMARY KEY)");
    }

    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        DeliveryNode node = new DeliveryNode(TransactionBenchmark.start(MessageBenchmark.Application.class, PROFILE));
        serve((command, number) -> node.run(Command.valueOf(command), number));
    }

    /** Answers a {@link MeasuredCluster} until that ends. */
    static void serve(BiFunction<String, Integer, Double> commands) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.out.println(MeasuredNode.ANSWER);
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            System.out.println(MeasuredNode.ANSWER + " " + commands.apply(words[0], Integer.valueOf(words[1])));
        }
        HostProcess.end();
    }

    private double run(Command command, int count) {
        long began = System.nanoTime();
        DurableMessages messages = supervisor.messages();
        switch (command) {
            case AWAIT_NODES -> {}
            case SEND_TOGETHER -> together(count, messages.after(Duration.ofDays(1)));
            case NEWSLETTER -> together(count, messages);
            case ORDER -> IntStream.range(0, count).forEach(i -> order(Receiver::mail));
            case ORDER_WITH_TRANSACTIONAL_RECEIVER -> IntStream.range(0, count).forEach(i -> order(Receiver::book));
            case SEND_TO_RUNNING -> {
                MessageBenchmark.inThreads(
                                SENDERS,
                                () -> IntStream.range(0, count / SENDERS)
                                        .forEach(i -> transaction.executeWithoutResult(
                                                status -> messages.to("account", anyRunning(), Receiver.class)
                                                        .book())))
                        .join();
                ARRIVED.acquireUninterruptibly(count);
            }
            case CALL -> {
                return IntStream.range(0, count)
                        .mapToDouble(i -> millisOfCall())
                        .sorted()
                        .toArray()[count * 99 / 100];
            }
        }
        return count * 1e9 / (System.nanoTime() - began);
    }

    private static String anyRunning() {
        return Integer.toString(ThreadLocalRandom.current().nextInt(RUNNING));
    }

    private void together(int count, DurableMessages messages) {
        transaction.executeWithoutResult(status -> IntStream.range(0, count)
                .forEach(i -> messages.to("mail", "reader-" + i, Receiver.class).mailSlowly()));
    }

    private void order(Consumer<Receiver> method) {
        String id = UUID.randomUUID().toString();
        transaction.executeWithoutResult(status -> {
            jdbc.update("INSERT INTO orders VALUES (?)", id);
            method.accept(supervisor.messages().to("mail", id, Receiver.class));
        });
        ARRIVED.acquireUninterruptibly();
    }

    private double millisOfCall() {
        long began = System.nanoTime();
        supervisor.entity("account", anyRunning(), Receiver.class).book();
        ARRIVED.acquireUninterruptibly();
        return (System.nanoTime() - began) / 1e6;
    }

    interface Receiver {
        void book();

        void mail();

        void mailSlowly();
    }

    @Profile(PROFILE)
    @Durable(transactional = true)
    @SupervisedChild(value = "account", onDemand = true)
    static class AccountChild implements Receiver, Child {

        @Override
        @Transactional
        public void book() {
            ARRIVED.release();
        }

        @Override
        public void mail() {
            ARRIVED.release();
        }

        @Override
        public void mailSlowly() {
            try {
                TimeUnit.SECONDS.sleep(2);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Profile(PROFILE)
    @SupervisedChild(value = "mail", onDemand = true, expireAfter = "10m")
    static class MailChild extends AccountChild {}
}
