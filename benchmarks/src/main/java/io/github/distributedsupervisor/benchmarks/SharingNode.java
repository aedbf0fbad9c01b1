package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A process of {@link NodesBenchmark}. */
final class SharingNode {

    private static final long POLL_MILLIS = 20;

    private final ApplicationContext context;
    private final DistributedSupervisor supervisor;

    enum Kind {
        LISTENER
    }

    enum Command {
        AWAIT_NODES,
        /** These three publish so many events, and answer with the events per second. */
        WARM_UP,
        SLOW,
        BUSY,
        /** Binds the process to a core that no other node of its cluster has. Answers 1, or 0 if it cannot. */
        PIN
    }

    record Task(long waitMillis, long computeMillis) {}

    private SharingNode(ApplicationContext context) {
        this.context = context;
        this.supervisor = context.getBean(DistributedSupervisor.class);
    }

    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        SharingNode node = new SharingNode(Deposits.start(Application.class));
        MeasuredNode.serve((command, number) -> new double[] {node.run(Command.valueOf(command), number)});
    }

    private double run(Command command, int count) throws InterruptedException {
        return switch (command) {
            case AWAIT_NODES -> {
                Rounds.until(() -> supervisor.nodes().size() == count);
                yield 0;
            }
            case WARM_UP -> perSecond(new Task(8, 0), count); // quicker events would stay on one node
            case SLOW -> perSecond(new Task(50, 0), count);
            case BUSY -> perSecond(new Task(0, 20), count);
            case PIN -> pinTo(Loopback.ownPort() == Loopback.firstPort() ? 0 : 1) ? 1 : 0;
        };
    }

    /** From the commit until no row is left. */
    private double perSecond(Task task, int count) throws InterruptedException {
        JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
        Runnable publish = () -> IntStream.range(0, count).forEach(i -> context.publishEvent(task));
        context.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> supervisor.messages().inBulk(publish));
        long began = System.nanoTime();
        while (!jdbc.queryForList("SELECT 1 FROM supervised_message LIMIT 1").isEmpty()) {
            Thread.sleep(POLL_MILLIS);
        }
        return count * 1e9 / (System.nanoTime() - began);
    }

    private static boolean pinTo(int core) throws InterruptedException {
        String process = Long.toString(ProcessHandle.current().pid());
        ProcessBuilder taskset = new ProcessBuilder("taskset", "-a", "-c", "-p", Integer.toString(core), process)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        try {
            return taskset.start().waitFor() == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    @EnableAutoConfiguration
    static class Application {

        private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

        @DurableEventListener("task")
        void run(Task task) throws InterruptedException {
            Thread.sleep(task.waitMillis());
            long end = threads.getCurrentThreadCpuTime() + TimeUnit.MILLISECONDS.toNanos(task.computeMillis());
            while (threads.getCurrentThreadCpuTime() < end) {
                Thread.onSpinWait();
            }
        }
    }
}
