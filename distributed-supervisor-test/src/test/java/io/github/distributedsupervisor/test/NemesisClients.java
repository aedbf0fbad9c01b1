package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Clients that use children during faults. Each client has its own children, so it knows what must be true: confirmed
 * counts are kept, started children exist, and terminated children are gone.
 */
final class NemesisClients implements AutoCloseable {

    private static final int CLIENTS = 6;
    private static final int NAMES = 4;
    private static final int HISTORY = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** By default, a start or a termination may take 30 seconds. */
    private static final long LONGEST_MILLIS = 30_000 + 5_000;

    private final SupervisorCluster cluster;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<DistributedSupervisor> killed = ConcurrentHashMap.newKeySet();
    private final List<Client> clients = new ArrayList<>();
    private final ReadWriteLock peace = new ReentrantReadWriteLock(true);
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong blamed = new AtomicLong();
    private volatile List<DistributedSupervisor> supervisors = List.of();
    private volatile boolean closed;

    NemesisClients(SupervisorCluster cluster, long seed) {
        this.cluster = cluster;
        seeNodes();
        for (int i = 0; i < CLIENTS; i++) {
            Client client = new Client(i, new Random(seed + i));
            clients.add(client);
            threads.execute(client);
        }
    }

    /** Must be called when nodes have joined or left. */
    void seeNodes() {
        supervisors = cluster.nodes().stream().map(ClusterNode::supervisor).toList();
    }

    /** Requests to this supervisor may remain without an answer, because their caller died with it. */
    void killed(DistributedSupervisor supervisor) {
        killed.add(supervisor);
        seeNodes();
    }

    /** What a client knows of a child. */
    private static final class Known {
        boolean certain = true;
        boolean there;
        long confirmed;
        final Deque<String> history = new ArrayDeque<>();

        void note(String what) {
            if (history.size() == HISTORY) {
                history.remove();
            }
            history.add(LocalTime.now() + " " + what);
        }
    }

    private final class Client implements Runnable {
        private final int number;
        private final Random random;
        private final Map<String, Known> children = new HashMap<>();

        Client(int number, Random random) {
            this.number = number;
            this.random = random;
        }

        @Override
        public void run() {
            while (!closed) {
                peace.readLock().lock();
                try {
                    act();
                } catch (InterruptedException e) {
                    return;
                } finally {
                    peace.readLock().unlock();
                }
            }
        }

        private void act() throws InterruptedException {
            String name = "child-" + number + "-" + random.nextInt(NAMES);
            Known known = children.computeIfAbsent(name, each -> new Known());
            List<DistributedSupervisor> all = supervisors;
            DistributedSupervisor supervisor = all.get(random.nextInt(all.size()));
            int choice = random.nextInt(100);
            if (!known.there || !known.certain) {
                known.certain = ask(
                        known,
                        supervisor,
                        "start of " + name,
                        () -> supervisor.getOrStart(name, ChildSpec.of(LedgerChild.class)));
                known.there = true;
            } else if (choice < 5) {
                known.confirmed = 0;
                known.certain = ask(known, supervisor, "termination of " + name, () -> {
                    if (!supervisor.terminateChild(name)) {
                        violations.add(name + " exists, but its termination returned false: " + known.history);
                    }
                });
                known.there = false;
            } else if (choice < 8) {
                ask(
                        known,
                        supervisor,
                        "restart of " + name,
                        () -> supervisor.operations().restart(name));
            } else if (choice < 10) {
                ask(known, supervisor, "crash of " + name, () -> supervisor.call(name, "crash", TIMEOUT));
            } else {
                AtomicLong count = new AtomicLong();
                if (ask(
                        known,
                        supervisor,
                        "call of " + name,
                        () -> count.set(supervisor.<Long>call(name, "add", TIMEOUT)))) {
                    known.confirmed = count.get();
                }
            }
        }

        /** Returns whether the request succeeded. It must end, unless its node was killed. */
        private boolean ask(Known known, DistributedSupervisor supervisor, String what, Runnable question)
                throws InterruptedException {
            known.note(what + " by node "
                    + cluster.nodes().stream()
                            .filter(node -> node.supervisor() == supervisor)
                            .map(ClusterNode::index)
                            .findFirst()
                            .orElse(-1));
            CompletableFuture<Void> answer = CompletableFuture.runAsync(question, threads);
            long begin = System.nanoTime();
            while (!killed.contains(supervisor)) {
                try {
                    answer.get(200, TimeUnit.MILLISECONDS);
                    done.incrementAndGet();
                    known.note("done");
                    return true;
                } catch (ExecutionException e) {
                    failed.incrementAndGet();
                    known.note("failed: " + e.getCause());
                    return false;
                } catch (TimeoutException e) {
                    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
                    if (millis > LONGEST_MILLIS) {
                        violations.add("the " + what + " does not end");
                        return false;
                    }
                }
            }
            known.note("its node was killed");
            return false;
        }

        /** Compares the children with what this client knows about them. */
        private void check(DistributedSupervisor supervisor) {
            children.forEach((name, known) -> {
                ChildStatus status =
                        supervisor.whereis(name).map(ChildInfo::status).orElse(null);
                boolean there = status != null;
                if (status == ChildStatus.QUARANTINED) { // two nodes were killed right after it had started on them
                    blamed.incrementAndGet();
                    supervisor.releaseFromQuarantine(name);
                }
                if (known.certain && known.there != there) {
                    violations.add(name + (there ? " was terminated, but lives: " : " is lost: ") + known.history);
                } else if (there && known.certain) {
                    long count = supervisor.<Long>call(name, "count", Duration.ofSeconds(20));
                    if (count < known.confirmed) {
                        violations.add(name + " has " + count + ", but " + known.confirmed + " was confirmed: "
                                + known.history);
                    }
                }
            });
        }
    }

    /** Waits until no client does anything, and stops them until {@link #resume}. */
    void pause() {
        seeNodes();
        peace.writeLock().lock();
    }

    /** Call this only between {@link #pause} and {@link #resume}. */
    List<String> violations() {
        clients.forEach(client -> client.check(cluster.supervisor()));
        return List.copyOf(violations);
    }

    void resume() {
        peace.writeLock().unlock();
    }

    String summary() {
        return "done=" + done + " failed=" + failed + " blamed=" + blamed;
    }

    @Override
    public void close() {
        closed = true;
        threads.shutdownNow();
    }
}
