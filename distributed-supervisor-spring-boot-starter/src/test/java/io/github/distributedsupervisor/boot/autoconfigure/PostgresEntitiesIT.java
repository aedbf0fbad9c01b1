package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.jdbc.core.JdbcTemplate;

/** Many entities on PostgreSQL, in an application whose clock the test sets forward. */
@Timeout(value = 40, unit = TimeUnit.MINUTES)
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class PostgresEntitiesIT {

    private static final int CARTS = Integer.getInteger("carts", 100_000);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final AtomicLong AHEAD_MILLIS = new AtomicLong();
    private static PostgresServers servers;

    @RegisterExtension
    final Applications applications = new Applications();

    private DistributedSupervisor supervisor;
    private JdbcTemplate sql;

    interface Cart {
        @Once
        int add();

        int addPlainly();
    }

    @Durable
    @Scope("prototype")
    @SupervisedChild(value = "cart", onDemand = true, passivateAfter = "5s", expireAfter = "1d")
    static class CartChild implements Cart, Child, Stateful<Integer> {

        private int articles;

        @Override
        public int add() {
            return ++articles;
        }

        @Override
        public int addPlainly() {
            return add();
        }

        @Override
        public Integer captureState() {
            return articles;
        }

        @Override
        public void restoreState(Integer saved) {
            articles = saved;
        }
    }

    @Import(CartChild.class)
    static class Shop implements BeanPostProcessor, ChildWatch, Time {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof HazelcastInstance member) {
                member.getUserContext().put(KEY, this);
            }
            return bean;
        }

        @Override
        public Time clock() {
            return this;
        }

        @Override
        public long epochMillis() {
            return SYSTEM.epochMillis() + AHEAD_MILLIS.get();
        }

        @Override
        public long nanos() {
            return SYSTEM.nanos() + TimeUnit.MILLISECONDS.toNanos(AHEAD_MILLIS.get());
        }
    }

    @BeforeAll
    static void startServer() {
        servers = new PostgresServers();
    }

    @AfterAll
    static void stopServer() {
        servers.close();
    }

    private void start(String name) {
        TestDatabase database = servers.create(name);
        sql = database.sql();
        supervisor = applications
                .start(
                        Shop.class,
                        "spring.datasource.url=" + database.url(),
                        "spring.datasource.username=shop",
                        "distributed-supervisor.call-timeout=1m")
                .getBean(DistributedSupervisor.class);
    }

    private int rows(String condition) {
        return sql.queryForObject("SELECT count(*) FROM supervised_child WHERE " + condition, Integer.class);
    }

    private void awaitRows(String condition, int count) {
        long began = System.nanoTime();
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> rows(condition), found -> found == count);
        System.out.println(
                "SEEN " + count + " rows where " + condition + " after " + Duration.ofNanos(System.nanoTime() - began));
    }

    /** Returns the nanoseconds that all steps took. */
    private static long inParallel(int threads, int steps, IntConsumer step) {
        long began = System.nanoTime();
        IntStream.range(0, threads)
                .mapToObj(first -> CompletableFuture.runAsync(
                        () -> IntStream.iterate(first, i -> i < steps, i -> i + threads)
                                .forEach(step),
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        return System.nanoTime() - began;
    }

    private Cart cart(int id) {
        return supervisor.entity("cart", "no " + id, Cart.class);
    }

    @Test
    void readsOfUnknownIdsLeaveNoRow() {
        start("reads");
        cart(-1).add();
        inParallel(
                16,
                10_000,
                id -> assertThatThrownBy(supervisor.existingEntity("cart", "no " + id, Cart.class)::addPlainly)
                        .isInstanceOf(ChildNotFoundException.class));
        assertThat(rows("true")).isOne();
    }

    @Test
    void cartsExpireAndTheirRowsGo() {

        start("expiry");
        inParallel(128, CARTS, id -> assertThat(cart(id).add()).isOne());
        awaitRows("phase = 'PASSIVE'", CARTS);
        AHEAD_MILLIS.addAndGet(Duration.ofDays(1).toMillis());
        awaitRows("removed", CARTS);
        AHEAD_MILLIS.addAndGet(Duration.ofHours(2).toMillis());
        awaitRows("true", 0);
        assertThat(cart(0).add()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    void rateOfOnceAgainstPlainCalls(int callers) {
        start("rate" + callers);
        List<Cart> carts = IntStream.range(0, 2 * callers).mapToObj(this::cart).toList();
        int calls = callers == 1 ? 1_000 : 4_000;
        double[] ratios = new double[31];
        for (int round = 0; round < ratios.length; round++) {
            ratios[round] = (double) inParallel(
                            callers, calls, i -> carts.get(i % callers).addPlainly())
                    / inParallel(
                            callers,
                            calls,
                            i -> carts.get(callers + i % callers).add());
        }
        double[] warm = Arrays.stream(ratios).skip(10).sorted().toArray();
        System.out.printf("SEEN @Once with %d callers: %.2f of the plain rate%n", callers, warm[warm.length / 2]);
        assertThat(carts).allMatch(cart -> cart.add() == ratios.length * calls / callers + 1);
    }
}
