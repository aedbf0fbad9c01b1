package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;

/** A process of {@link DurableBenchmark} and {@link SleepersBenchmark}. */
public final class CartNode {

    static final int CALLERS = 64;

    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int AWAKE = 1_000;

    /** The calls in flight to different carts. More of them share a statement, so a large table fills sooner. */
    private static final int IN_FLIGHT = Integer.getInteger("in-flight", CALLERS);

    private final Carts carts;
    private double rate;

    enum Kind {
        SUPERVISOR,
        PEKKO
    }

    /** Each command takes one number. */
    enum Command {
        AWAIT_NODES,
        /** Calls per second by this many threads, each to its own cart in this process. */
        LOCAL,
        /** The same in the other process. */
        REMOTE,
        /** The same with plain updates, through the application's pool of ten. */
        UPDATE,
        /** Calls this many carts once each, and answers the calls per second. */
        EACH,
        /** Calls this cart, and answers the seconds since the start of the process. */
        ONE,
        /** Answers the used heap when no child is awake. */
        HEAP,
        /** Starts children that stay awake, calls each, and answers the seconds until all have answered. */
        AWAKE,
        /** Sets this many reminders within one minute, and answers the seconds until the first is due. */
        REMIND,
        /** Answers how many reminders have run here, and the seconds by which one was late at most. */
        REMINDED,
        /** Answers the number of sleeping children, and the milliseconds of a page and of a search for this cart. */
        CONSOLE,
        /** Answers only that number. */
        COUNTED,
        CLOSE
    }

    private CartNode(Carts carts) {
        this.carts = carts;
    }

    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        CartNode node = new CartNode(
                Kind.valueOf(arguments[0]) == Kind.PEKKO
                        ? new PekkoCarts(Integer.parseInt(arguments[1]))
                        : new SupervisedCarts());
        MeasuredNode.serve((command, number) -> node.answer(Command.valueOf(command), number));
    }

    private SupervisedCarts own() {
        return (SupervisedCarts) carts;
    }

    private double[] answer(Command command, int number) throws InterruptedException {
        return switch (command) {
            case AWAIT_NODES -> {
                carts.awaitNodes(number);
                yield new double[0];
            }
            case LOCAL, REMOTE -> new double[] {calls(number, command == Command.LOCAL)};
            case UPDATE -> new double[] {updates(number)};
            case EACH -> {
                rate = number / seconds(number, cart -> carts.add((int) cart));
                yield new double[] {rate};
            }
            case ONE -> {
                carts.addAndWait(number);
                yield new double[] {ManagementFactory.getRuntimeMXBean().getUptime() / 1e3};
            }
            case HEAP -> new double[] {(double) heap()};
            case AWAKE -> new double[] {seconds(AWAKE, this::callAwake)};
            case REMIND -> new double[] {remind(number)};
            case REMINDED -> new double[] {CartChild.REMINDED.get(), CartChild.LATEST_MILLIS.get() / 1e3};
            case CONSOLE ->
                new double[] {
                    counted(),
                    pageMillis(ChildQuery.ALL),
                    pageMillis(ChildQuery.ALL.contains(SupervisedCarts.name(number)))
                };
            case COUNTED -> new double[] {counted()};
            case CLOSE -> {
                own().context.close();
                yield new double[0];
            }
        };
    }

    private static double seconds(int count, LongFunction<CompletionStage<?>> request) throws InterruptedException {
        long begin = System.nanoTime();
        Rounds.all(count, IN_FLIGHT, request);
        return (System.nanoTime() - begin) / 1e9;
    }

    private double calls(int callers, boolean local) {
        long self = ProcessHandle.current().pid();
        int[] ids = IntStream.range(0, 100 * CALLERS)
                .filter(cart -> (carts.addAndWait(cart) == self) == local)
                .limit(callers)
                .toArray();
        return perSecond(callers, caller -> carts.addAndWait(ids[caller]));
    }

    private double updates(int callers) {
        JdbcTemplate jdbc = own().context.getBean(JdbcTemplate.class);
        byte[] content = Carts.content();
        return perSecond(
                callers,
                caller -> jdbc.update(
                        "UPDATE plain SET revision = revision + 1, content = ? WHERE id = ?", content, caller));
    }

    private static double perSecond(int callers, IntConsumer call) {
        long begin = System.nanoTime();
        LongAdder calls = new LongAdder();
        IntFunction<CompletableFuture<?>> caller = number -> CompletableFuture.runAsync(
                () -> {
                    for (; System.nanoTime() - begin < ROUND_NANOS; calls.increment()) {
                        call.accept(number);
                    }
                },
                task -> new Thread(task).start());
        CompletableFuture.allOf(IntStream.range(0, callers).mapToObj(caller).toArray(CompletableFuture<?>[]::new))
                .join();
        return calls.sum() * 1e9 / (System.nanoTime() - begin);
    }

    private long heap() throws InterruptedException {
        while (!own().context
                .getBean(HazelcastInstance.class)
                .getMap(own().supervisor.name() + ".children")
                .isEmpty()) {
            Thread.sleep(500);
        }
        return Rounds.heap();
    }

    /** A call that the killed node had taken is made again. */
    private CompletionStage<?> callAwake(long number) {
        return own().supervisor
                .getOrStartAsync(
                        "awake-" + number, ChildSpec.of(CartChild.class).passivateAfter(Duration.ofDays(1)))
                .thenCompose(child -> child.callAsync("add").exceptionallyCompose(unknown -> child.callAsync("add")));
    }

    private double remind(int count) throws InterruptedException {
        Instant first = Instant.now().plusSeconds(30 + (long) (1.5 * count / rate));
        Rounds.all(
                count,
                CALLERS,
                cart -> own().supervisor
                        .callAsync(SupervisedCarts.name((int) cart), first.plusMillis(cart * 60_000 / count)));
        return Duration.between(Instant.now(), first).toMillis() / 1e3;
    }

    private double counted() {
        return (double) own().supervisor
                .operations()
                .children(ChildQuery.ALL.status(ChildStatus.PASSIVE).limit(1))
                .total();
    }

    private double pageMillis(ChildQuery query) {
        long begin = System.nanoTime();
        ChildPage page = own().supervisor.operations().children(query);
        return page.items().isEmpty() || !page.unreachable().isEmpty() ? Double.NaN : (System.nanoTime() - begin) / 1e6;
    }
}
