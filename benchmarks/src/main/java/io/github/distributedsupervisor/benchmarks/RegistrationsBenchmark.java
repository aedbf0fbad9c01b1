package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.sun.management.OperatingSystemMXBean;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the heap of registrations, and whether their costs stay flat. Three nodes share this JVM and have no database.
 * Argument: the number of registrations.
 */
public final class RegistrationsBenchmark {

    private static final int NODES = 3;
    private static final int AT_ONCE = 1_000;
    private static final int OPERATIONS = Integer.getInteger("operations", 5_000);

    private final List<DistributedSupervisor> nodes = new ArrayList<>();
    private int registered;

    /** What a connection offers. */
    public interface Socket {
        int ping();
    }

    private RegistrationsBenchmark() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try {
            new RegistrationsBenchmark().run(Integer.parseInt(arguments[0]));
        } finally {
            Hazelcast.getAllHazelcastInstances()
                    .forEach(member -> member.getLifecycleService().terminate());
        }
    }

    private void run(int count) throws IOException, InterruptedException {
        int port = Loopback.freePort();
        Stream.generate(() -> Hazelcast.newHazelcastInstance(Loopback.config(port)))
                .limit(NODES)
                .toList()
                .forEach(member ->
                        nodes.add(DistributedSupervisor.builder(member).build()));
        registerUpTo(AT_ONCE);
        measure("for the warm-up");
        measure("beside 1,000");

        double before = heap();
        registerUpTo(count);
        double registrations = heap();
        Figures.print(
                "heap for a registration, bytes on each node", (registrations - before) / (count - AT_ONCE) / NODES);

        CountDownLatch told = new CountDownLatch(NODES * count);
        nodes.forEach(node -> node.watchPrefix("socket:", change -> told.countDown()));
        if (!told.await(10, TimeUnit.MINUTES)) {
            throw new IllegalStateException(told.getCount() + " changes are missing");
        }
        Figures.print("heap for a name in a watch, bytes", (heap() - registrations) / count / NODES);
        measure("beside " + count + ", which are watched");

        before = heap();
        IntStream.range(AT_ONCE, AT_ONCE + OPERATIONS).forEach(this::call);
        Figures.print("heap after the first call, bytes more", (heap() - before) / OPERATIONS);
    }

    private void registerUpTo(int count) {
        while (registered < count) {
            int end = Math.min(count, registered + AT_ONCE);
            IntStream.range(registered, end)
                    .mapToObj(i -> nodes.get(i % NODES).registerAsync(nameOf(i), Socket.class, () -> i))
                    .toList()
                    .forEach(CompletableFuture::join);
            registered = end;
        }
    }

    private static String nameOf(int number) {
        return "socket:site-" + number % 100 + "/" + number;
    }

    private void measure(String when) {
        Figures.print("processor time of a replacement " + when + ", µs", micros(i -> {
            int number = i % AT_ONCE;
            nodes.get(number % NODES).register(nameOf(number), Socket.class, () -> number);
        }));
        IntStream.range(0, Math.min(OPERATIONS, AT_ONCE)).forEach(this::call);
        Figures.print("processor time of a call to another node " + when + ", µs", micros(i -> call(i % AT_ONCE)));
    }

    private void call(int number) {
        if (nodes.get((number + 1) % NODES).child(nameOf(number), Socket.class).ping() != number) {
            throw new IllegalStateException("another socket has answered");
        }
    }

    /** That of all nodes, for one operation. */
    private static double micros(IntConsumer operation) {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long before = system.getProcessCpuTime();
        IntStream.range(0, OPERATIONS).forEach(operation);
        return (system.getProcessCpuTime() - before) / 1e3 / OPERATIONS;
    }

    private static double heap() {
        System.gc();
        return (double) ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
