package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.benchmarks.Deposits.Account;
import io.github.distributedsupervisor.benchmarks.Outbox.Task;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A process of {@link WorkBenchmark}. It puts the same loads on each contestant. */
final class WorkNode {

    private static final int MANY_CALLERS = 16;

    enum Kind {
        SUPERVISOR,
        SERVICE,
        DB_SCHEDULER,
        NAMASTACK
    }

    enum Command {
        AWAIT_NODES,
        /** Drains this node, if there is another. */
        LEAVE_WORK_TO_OTHERS,
        /** Takes an index in {@link Work#ALL}, and answers with its throughput. */
        MEASURE,
        /** Answers with the tasks that have run here since the last such command. */
        DONE
    }

    private final ApplicationContext context;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final Set<String> filledWallets = new HashSet<>();

    private WorkNode(ApplicationContext context) {
        this.context = context;
        jdbc = context.getBean(JdbcTemplate.class);
        transaction = context.getBean(TransactionTemplate.class);
        if (Loopback.ownPort() != 0) { // the first process of its cluster
            context.getBean(Books.class).create();
        }
    }

    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        Kind kind = Kind.valueOf(arguments[0]);
        System.setProperty("distributed-supervisor.enabled", Boolean.toString(kind == Kind.SUPERVISOR));
        Class<?> application = switch (kind) {
            case SUPERVISOR -> WorkOfLibrary.class;
            case SERVICE -> WorkOfService.class;
            case DB_SCHEDULER -> WorkOfScheduler.class;
            case NAMASTACK -> WorkOfNamastack.tuned();
        };
        WorkNode node = new WorkNode(Deposits.start(application, "work-" + kind));
        MeasuredNode.serve((command, number) -> new double[] {node.run(Command.valueOf(command), number)});
    }

    private double run(Command command, int number) {
        switch (command) {
            case AWAIT_NODES ->
                Rounds.until(() -> number == 1 || supervisor().nodes().size() == number);
            case LEAVE_WORK_TO_OTHERS -> {
                List<SupervisorNode> nodes = supervisor().nodes();
                if (nodes.size() > 1) {
                    nodes.stream()
                            .filter(SupervisorNode::local)
                            .forEach(supervisor().operations()::drain);
                }
            }
            case MEASURE -> {
                return perSecond(Work.ALL.get(number));
            }
            case DONE -> {
                return (double) Books.DONE.sumThenReset();
            }
        }
        return 0;
    }

    private DistributedSupervisor supervisor() {
        return context.getBean(DistributedSupervisor.class);
    }

    private double perSecond(Work work) {
        int tasks = work.tasks;
        return switch (work) {
            case CALL -> calls(1, 1, false);
            case CALLS -> calls(MANY_CALLERS, Books.ACCOUNTS, false);
            case CALLS_OF_ONE -> calls(MANY_CALLERS, 1, false);
            case LARGE_CALL -> calls(1, 1, true);
            case LARGE_CALLS -> calls(MANY_CALLERS, Books.ACCOUNTS, true);
            case KEYED_CALL -> keyedCalls(Books.accountId(1, false), 2_000);
            case KEYED_CALL_BESIDE_MANY -> keyedCalls(Books.accountId(2, false), 200_000);
            case BOOKING_BY_MESSAGE -> orders(tasks, MANY_CALLERS, Task.BOOKING_BY_MESSAGE, WorkNode::newKey);
            case BOOKING -> orders(tasks, MANY_CALLERS, Task.BOOKING, WorkNode::newKey);
            case MAILS -> orders(tasks, MANY_CALLERS, Task.MAIL, WorkNode::newKey);
            case MAIL -> orders(tasks, 1, Task.MAIL, WorkNode::newKey);
            case BACKLOG_OF_ONE ->
                backlog(tasks, Task.CREDIT, () -> Books.accountId(0, false)).drained();
            case LARGE_BACKLOG_OF_ONE ->
                backlog(tasks, Task.CREDIT, () -> Books.accountId(0, true)).drained();
            case BATCHES ->
                backlog(tasks, Task.BOOKING_IN_BATCH, WorkNode::newKey).drained();
            case MANY_AT_ONCE -> backlog(tasks, Task.MAIL, WorkNode::newKey).sent();
            case ORDERED_MAILS -> orders(tasks, MANY_CALLERS, Task.ORDERED_MAIL, () -> oneOf(100));
            case ORDERED_MAILS_OF_MANY -> orders(tasks, MANY_CALLERS, Task.ORDERED_MAIL, () -> oneOf(100_000));
        };
    }

    private static String newKey() {
        return UUID.randomUUID().toString();
    }

    private static String oneOf(int keys) {
        return "key-" + ThreadLocalRandom.current().nextInt(keys);
    }

    private double calls(int callers, int count, boolean large) {
        Accounts accounts = context.getBean(Accounts.class);
        return Deposits.perSecond(
                callers,
                IntStream.range(0, count)
                        .mapToObj(number -> accounts.account(number, large))
                        .toList());
    }

    private double keyedCalls(String wallet, int receipts) {
        Accounts accounts = context.getBean(Accounts.class);
        if (filledWallets.add(wallet)) {
            accounts.pay(wallet, newKey());
            accounts.copyReceipt(wallet, receipts);
        }
        Account paying = amount -> {
            accounts.pay(wallet, newKey());
            return 0;
        };
        return Deposits.perSecond(1, List.of(paying));
    }

    /** Each order is inserted in a transaction that also sends its task. */
    private double orders(int count, int publishers, Task task, Supplier<String> keys) {
        Outbox outbox = context.getBean(Outbox.class);
        Runnable order = () -> transaction.executeWithoutResult(status -> {
            jdbc.update("INSERT INTO orders VALUES (?)", newKey());
            outbox.send(task, keys.get());
        });
        return untilFinished(
                count,
                outbox,
                () -> MessageBenchmark.inThreads(
                                publishers,
                                () -> IntStream.range(0, count / publishers).forEach(i -> order.run()))
                        .join());
    }

    /** The tasks per second, while one transaction sends them and while they run. */
    private record Backlog(double sent, double drained) {}

    private Backlog backlog(int count, Task task, Supplier<String> keys) {
        Outbox outbox = context.getBean(Outbox.class);
        List<String> all = Stream.generate(keys).limit(count).toList();
        outbox.setPaused(task, true);
        long began = System.nanoTime();
        transaction.executeWithoutResult(status -> outbox.sendAll(task, all));
        double sent = count * 1e9 / (System.nanoTime() - began);
        return new Backlog(sent, untilFinished(count, outbox, () -> outbox.setPaused(task, false)));
    }

    private double untilFinished(int count, Outbox outbox, Runnable cause) {
        long began = System.nanoTime();
        cause.run();
        Rounds.until(() -> jdbc.queryForList("SELECT 1 FROM " + outbox.unfinished() + " LIMIT 1")
                .isEmpty());
        double rate = count * 1e9 / (System.nanoTime() - began);
        outbox.clean();
        return rate;
    }
}
