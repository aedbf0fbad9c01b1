package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.SupervisorNode;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A process of {@link ListenerBenchmark}. */
final class MailNode {

    private static final int PUBLISHERS = 16;

    private final ApplicationContext context;
    private final Mailers.Mailer mailer;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    enum Kind {
        LISTENER,
        DB_SCHEDULER,
        MODULITH
    }

    enum Command {
        AWAIT_NODES,
        /** Both answer with the mails per second. */
        ORDERS,
        BACKLOG,
        /** Moves the listener and a durable child to the other node. */
        SEPARATE,
        /** The publisher answers with the negated time of its commit, and the host with that of the method, so that they add up. */
        ONE_ORDER,
        /** Answers with its nanoseconds. */
        DURABLE_CALL
    }

    private boolean publishes;

    private MailNode(ApplicationContext context) {
        this.context = context;
        mailer = context.getBean(Mailers.Mailer.class);
        jdbc = context.getBean(JdbcTemplate.class);
        transaction = context.getBean(TransactionTemplate.class);
        DatabaseServer.current().create(jdbc, "CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY)");
    }

    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        Kind kind = Kind.valueOf(arguments[0]);
        System.setProperty("distributed-supervisor.enabled", Boolean.toString(kind == Kind.LISTENER));
        System.setProperty("spring.modulith.events.completion-mode", "delete");
        System.setProperty("spring.modulith.events.jdbc.schema-initialization.enabled", "true");
        System.setProperty("spring.task.execution.pool.core-size", Integer.toString(Mailers.THREADS));
        MailNode node = new MailNode(Deposits.start(Application.class, kind.name()));
        MeasuredNode.serve((command, number) -> new double[] {node.run(Command.valueOf(command), number)});
    }

    private double run(Command command, int count) {
        switch (command) {
            case AWAIT_NODES ->
                Rounds.until(() -> count == 1 || supervisor().nodes().size() == count);
            case ORDERS -> {
                return perSecond(
                        count,
                        () -> MessageBenchmark.inThreads(
                                        PUBLISHERS,
                                        () -> IntStream.range(0, count / PUBLISHERS)
                                                .forEach(i -> order(() -> {})))
                                .join());
            }
            case BACKLOG -> {
                mailer.setPaused(true);
                IntStream.range(0, count / 1_000)
                        .forEach(i -> transaction.executeWithoutResult(status -> mailer.sendAll(
                                Stream.generate(MailNode::newEvent).limit(1_000).toList())));
                jdbc.execute(DatabaseServer.current().analyze + mailer.table());
                return perSecond(count, () -> mailer.setPaused(false));
            }
            case SEPARATE -> separate();
            case ONE_ORDER -> {
                return oneOrder();
            }
            case DURABLE_CALL -> {
                long began = System.nanoTime();
                supervisor().entity(Runnable.class, "1").run();
                return (double) (System.nanoTime() - began);
            }
        }
        return 0;
    }

    private DistributedSupervisor supervisor() {
        return context.getBean(DistributedSupervisor.class);
    }

    private static Mailers.OrderPlaced newEvent() {
        return new Mailers.OrderPlaced(UUID.randomUUID().toString());
    }

    private void order(Runnable inTransaction) {
        Mailers.OrderPlaced event = newEvent();
        transaction.executeWithoutResult(status -> {
            jdbc.update("INSERT INTO orders VALUES (?)", event.id());
            mailer.send(event);
            inTransaction.run();
        });
    }

    /** Until no row is left. */
    private double perSecond(int count, Runnable cause) {
        long began = System.nanoTime();
        cause.run();
        Rounds.until(() -> Mailers.SENT.size() >= count
                && jdbc.queryForList("SELECT 1 FROM " + mailer.table() + " LIMIT 1")
                        .isEmpty());
        double rate = count * 1e9 / (System.nanoTime() - began);
        if (Mailers.SENT.size() != count) {
            throw new IllegalStateException(Mailers.SENT.size() + " mails were sent instead of " + count);
        }
        Mailers.SENT.clear();
        return rate;
    }

    private void separate() {
        publishes = true;
        SupervisorNode other = supervisor().nodes().stream()
                .filter(node -> !node.local())
                .findAny()
                .orElseThrow();
        for (String name : List.of("mail:events", "counter:1")) {
            supervisor()
                    .startChild(
                            ChildSpec.of(name.substring(0, name.indexOf(':'))).name(name));
            supervisor().operations().move(name, other);
        }
    }

    private double oneOrder() {
        if (!publishes) {
            Rounds.until(() -> !Mailers.SENT.isEmpty());
            return (double) Mailers.SENT.remove();
        }
        AtomicLong committed = new AtomicLong();
        order(() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                committed.set(System.nanoTime());
            }
        }));
        return (double) -committed.get();
    }

    @EnableAutoConfiguration
    @Import({Mailers.WithListener.class, Mailers.WithModulith.class, Mailers.WithScheduler.class})
    static class Application {}

    @Profile("LISTENER")
    @SupervisedEntity(value = "counter", transactional = false)
    static class CounterChild extends EntityChild<Long> implements Runnable {

        CounterChild() {
            super(0L);
        }

        @Override
        public void run() {
            setState(state() + 1);
        }
    }
}
