package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.multijvm.bookings.Purse;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** The customers of the booking application. Each repeats its request, on any replica, until it is answered. */
final class BookingClients implements AutoCloseable {

    private static final Duration BUDGET = Duration.ofSeconds(Long.getLong("faults.budget", 86_400));

    static final Duration PATIENCE = Duration.ofMinutes(3);
    static final String OK = "ok ";

    /** Shorter than the timeout of a call, so that repetitions also meet calls that are still open. */
    private static final Duration ATTEMPT = Duration.ofSeconds(4);

    private static final int CLIENTS = 16;
    private static final Duration THINKING =
            Duration.ofSeconds(CLIENTS).dividedBy(Integer.getInteger("faults.calls", 300));
    private static final Duration BACK_OFF = THINKING.multipliedBy(2);
    private static final int BUSY_IDS = 8;
    private static final int ALL_IDS = 100;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<CompletableFuture<?>> running = new ArrayList<>();
    private final Queue<Call> confirmed = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> failures = new ConcurrentSkipListMap<>();
    private final AtomicInteger keys = new AtomicInteger();
    private final Random random = new Random(Scenario.SEED);
    private final Path sockets;
    private volatile List<Integer> replicas = List.of();
    private volatile boolean stopping;
    private volatile String lastFailure = "none";

    enum How {
        ADD,
        PATIENT,
        SLOW,
        REMIND,
        REFUSE,
        SETTLE,
        TRANSFER,
        CLOSE,
        SEND,
        ROLL_BACK,
        PUBLISH,
        PUBLISH_AND_ROLL_BACK
    }

    /** A confirmed call. The second answer is that of a repetition, or the first again. Times are in nanoseconds. */
    record Call(How how, String child, String key, String answer, String secondAnswer, long began, long ended) {}

    BookingClients(Path sockets) {
        this.sockets = sockets;
    }

    void useReplicas(Integer... indexes) {
        replicas = List.of(indexes);
    }

    /** Most calls go to a few children. The others sleep between their calls. */
    void startCalls() {
        start(CLIENTS, client -> {
            int id = random.nextInt(random.nextInt(4) == 0 ? ALL_IDS : BUSY_IDS);
            boolean stateful = random.nextBoolean();
            call(choose(random.nextInt(100), id, stateful), (stateful ? "state:" : "row:") + id);
        });
    }

    private static How choose(int percent, int id, boolean stateful) {
        if (percent < 10) {
            return How.REMIND;
        }
        if (percent < 15) {
            return How.REFUSE;
        }
        if (percent < 25 && id % 4 == 0) {
            return How.SETTLE;
        }
        return percent >= 85 && stateful ? How.PATIENT : How.ADD;
    }

    /** Purses pay each other, and every fourth ends now and then. One request in eight goes to a service instead, and a third of those roll back. */
    void startTransfers() {
        start(CLIENTS, client -> {
            int id = random.nextInt(Purse.COUNT);
            if (random.nextInt(8) == 0) {
                call(random.nextInt(3) == 0 ? How.ROLL_BACK : How.SEND, "service:" + client);
            } else {
                call(id % 4 == 0 && random.nextInt(10) == 0 ? How.CLOSE : How.TRANSFER, Purse.TYPE + ":" + id);
            }
        });
    }

    void startEvents() {
        start(CLIENTS, client -> call(random.nextInt(3) == 0 ? How.PUBLISH_AND_ROLL_BACK : How.PUBLISH, "service"));
    }

    /** Keeps the busy children awake, and changes nothing. */
    void startReads() {
        start(2 * BUSY_IDS, client -> total((client < BUSY_IDS ? "state:" : "row:") + client % BUSY_IDS));
    }

    /** Each client has a child of its own. */
    void startSlowCalls(int children) {
        start(children, client -> call(How.SLOW, (client % 2 == 0 ? "state:" : "row:") + client));
    }

    private void start(int clients, IntConsumer step) {
        stopping = false;
        for (int i = 0; i < clients; i++) {
            int client = i;
            running.add(CompletableFuture.runAsync(
                    () -> {
                        while (!stopping) {
                            step.accept(client);
                            LockSupport.parkNanos(THINKING.toNanos());
                        }
                    },
                    threads));
        }
    }

    /** Returns when each request has been answered. */
    void stop() {
        stopping = true;
        running.forEach(CompletableFuture::join);
        running.clear();
    }

    void call(How how, String child) {
        int number = keys.incrementAndGet();
        String request = how + " " + child + " k" + number + " " + (1 + number % 97);
        long began = System.nanoTime();
        String answer = retry(request);
        boolean again = how == How.REFUSE || how == How.SETTLE || number % 10 == 0;
        String second = again ? retry(request) : answer;
        confirmed.add(new Call(how, child, "k" + number, answer, second, began, System.nanoTime()));
    }

    Map<String, Long> totalsOf(Set<String> children) {
        Map<String, Long> totals = new ConcurrentSkipListMap<>();
        for (List<String> some : Portions.split(List.copyOf(children), 2 * CLIENTS)) {
            CompletableFuture.allOf(some.stream()
                            .map(child -> CompletableFuture.runAsync(() -> totals.put(child, total(child)), threads))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
        return totals;
    }

    long total(String child) {
        return Long.parseLong(retry("total " + child));
    }

    String retry(String request) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        String answer = "";
        while (System.nanoTime() < end && !threads.isShutdown()) {
            List<Integer> now = replicas;
            answer = send(now.get(random.nextInt(now.size())), request, ATTEMPT);
            if (answer.startsWith(OK)) {
                return answer.substring(OK.length());
            }
            failures.merge(answer.split(" ", -1)[1], 1, Integer::sum);
            lastFailure = request + ": " + answer;
            LockSupport.parkNanos(BACK_OFF.toNanos());
        }
        throw new AssertionError(request + " was never answered: " + answer);
    }

    /** One attempt. The answer begins with {@link #OK}, or with {@code failed} and the name of the failure. */
    String send(int replica, String request, Duration timeout) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            Future<?> giveUp = closeAfter(timeout, channel);
            channel.connect(UnixDomainSocketAddress.of(sockets.resolve("node-" + replica)));
            channel.write(StandardCharsets.UTF_8.encode(request + "\n"));
            String answer = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8)).readLine();
            giveUp.cancel(false);
            return Objects.requireNonNullElse(answer, "failed NoAnswer");
        } catch (IOException e) {
            return "failed NoAnswer " + e;
        }
    }

    private Future<?> closeAfter(Duration timeout, SocketChannel channel) {
        return timer.schedule(
                () -> {
                    channel.close();
                    return null;
                },
                timeout.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    List<Call> confirmed() {
        return List.copyOf(confirmed);
    }

    /** How often each failure has made a client repeat its request. */
    Map<String, Integer> failures() {
        return failures;
    }

    /** Waits for further confirmed calls. It fails only if they stop, so that a slow machine just takes longer. */
    void awaitMore(int calls) {
        int target = confirmed.size() + calls;
        for (int seen = confirmed.size(); seen < target; seen = confirmed.size()) {
            int before = seen;
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(100))
                    .untilAsserted(() -> assertThat(confirmed.size())
                            .as("confirmed calls; the last failure was %s", lastFailure)
                            .isGreaterThan(before));
        }
    }

    /**
     * Lets at least 100 calls pass after one of so many faults. It goes on until there are enough, or until the fault's
     * share of {@code -Dfaults.budget} is used up.
     */
    void awaitShare(int faults, BooleanSupplier enough) {
        long end = System.nanoTime() + BUDGET.dividedBy(faults).toNanos();
        do {
            awaitMore(100);
        } while (!enough.getAsBoolean() && System.nanoTime() < end);
    }

    @Override
    public void close() {
        stopping = true;
        threads.shutdownNow();
        timer.shutdownNow();
    }
}
