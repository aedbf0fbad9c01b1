package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Gives each process 50 ms of processor time in each 100 ms, like a container with a limit of half a core. It uses a
 * control group of version 1 below that of the test if it can create one. Otherwise it stops the process with signals.
 * Close it after the processes have ended.
 */
final class HalfCore implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMillis(100);
    private static final Duration QUOTA = Duration.ofMillis(50);
    private static final Duration LOOK = Duration.ofMillis(5);

    private final List<Path> groups = new ArrayList<>();

    void limit(NodeProcess node) {
        try {
            Optional<Path> own = ownGroup().filter(Files::isWritable);
            if (own.isPresent() && !Boolean.getBoolean("faults.signals")) {
                limitByGroup(node, own.get());
            } else {
                Thread thread = new Thread(() -> limitBySignals(node), "limit of " + node);
                thread.setDaemon(true);
                thread.start();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Path> ownGroup() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",")).contains("cpu"))
                .map(fields -> Path.of("/sys/fs/cgroup/cpu", fields[2]))
                .findFirst();
    }

    private void limitByGroup(NodeProcess node, Path parent) throws IOException {
        Path group = Files.createDirectory(parent.resolve("dsf-" + node.id()));
        groups.add(group);
        Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(PERIOD.toNanos() / 1_000));
        Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(QUOTA.toNanos() / 1_000));
        Files.writeString(
                group.resolve("cgroup.procs"), Long.toString(node.handle().pid()));
    }

    /** What the process uses beyond its quota counts in the next period. */
    private static void limitBySignals(NodeProcess node) {
        long allowed = 0;
        try {
            while (node.isAlive()) {
                long end = System.nanoTime() + PERIOD.toNanos();
                allowed = Math.min(allowed, usedBy(node).toNanos()) + QUOTA.toNanos();
                while (System.nanoTime() < end && usedBy(node).toNanos() < allowed) {
                    LockSupport.parkNanos(LOOK.toNanos());
                }
                if (System.nanoTime() < end) {
                    node.pause();
                    LockSupport.parkNanos(end - System.nanoTime());
                    node.resume();
                }
            }
        } catch (IOException | IllegalStateException e) {
            // the process has ended
        }
    }

    static Duration usedBy(NodeProcess node) {
        return node.handle().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    String method() {
        return groups.isEmpty() ? "signals" : "cgroup";
    }

    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            Files.delete(group);
        }
    }
}
