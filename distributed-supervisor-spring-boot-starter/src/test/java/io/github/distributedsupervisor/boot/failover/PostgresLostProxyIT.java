package io.github.distributedsupervisor.boot.failover;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.autoconfigure.Relay;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Two pods, each behind its own database proxy. All calls go through the first one. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresLostProxyIT {

    private static final Executor NEW_THREAD = task -> new Thread(task).start();
    private static final List<String> RUNS = new CopyOnWriteArrayList<>();

    private final String cluster = UUID.randomUUID().toString();
    private final List<String> ids = idsOf(cluster);
    private final List<Pod> pods = new ArrayList<>();

    private record Pod(Relay proxy, ConfigurableApplicationContext context) {

        DistributedSupervisor supervisor() {
            return context.getBean(DistributedSupervisor.class);
        }

        /** A dead connection that the pool lends without a test would fail inside the method, which has run then. */
        void loseDatabase() throws IOException {
            proxy.close();
            pool().getHikariPoolMXBean().softEvictConnections();
        }

        /** The connections end with the pool. */
        void exhaustPool() throws SQLException {
            for (int i = 0; i < pool().getMaximumPoolSize(); i++) {
                var unused = pool().getConnection();
            }
        }

        HikariDataSource pool() {
            return context.getBean(HikariDataSource.class);
        }

        void awaitOutage() {
            await().until(() -> supervisor().operations().local().store().problem() != null);
        }
    }

    interface Basket {
        String add(String item);

        String addOnce(@RequestKey String item);
    }

    @EnableAutoConfiguration
    @Configuration(proxyBeanMethods = false)
    static class Application {}

    @SupervisedEntity("proxied-basket")
    static class BasketEntity extends EntityChild<String> implements Basket {
        private final JdbcTemplate jdbc;

        BasketEntity(JdbcTemplate jdbc) {
            super("");
            this.jdbc = jdbc;
        }

        @Override
        @Transactional
        public String add(String item) {
            RUNS.add(id() + item);
            jdbc.execute("select 1");
            setState(state() + item);
            return state();
        }

        @Override
        @Transactional
        public String addOnce(String item) {
            return add(item);
        }

        @Override
        @Transactional
        public Object onCall(Object item) {
            return add((String) item);
        }

        /** Needs no connection, so it could overtake a call. */
        @Override
        public void onCast(Object item) {
            setState(state() + item);
        }
    }

    private void start(String... settings) throws IOException {
        RUNS.clear();
        pods.add(startPod(settings));
        pods.add(startPod(settings));
        await().until(() -> {
            ids.forEach(id -> basket(id).add(""));
            return !idsOnSecondPod().isEmpty();
        });
        ids.forEach(id -> basket(id).add("a"));
    }

    private Pod startPod(String... settings) throws IOException {
        Relay proxy = new Relay(System.getProperty("postgresql.url"));
        return new Pod(
                proxy,
                new SpringApplicationBuilder(Application.class)
                        .web(WebApplicationType.NONE)
                        .registerShutdownHook(false)
                        .properties(Clusters.postgresql().toArray(String[]::new))
                        .properties(
                                "spring.datasource.url=" + proxy.url(),
                                "distributed-supervisor.name=s" + cluster.substring(0, 8),
                                "distributed-supervisor.cluster.name=" + cluster,
                                "distributed-supervisor.cluster.port=24900",
                                "distributed-supervisor.store.initialize-schema=always")
                        .properties(settings)
                        .run());
    }

    @AfterEach
    void stop() throws IOException {
        Collections.reverse(pods);
        for (Pod pod : pods) {
            pod.context().close();
            pod.proxy().close();
        }
    }

    @Test
    void callsFollowTheEntitiesOfAPodWhoseProxyEndsWithIt() throws IOException {
        start();
        Pod second = pods.get(1);
        second.loseDatabase();
        CompletableFuture<?> closed = CompletableFuture.runAsync(second.context()::close, NEW_THREAD);

        assertThat(callAll(ids, basket -> basket.add("b"))).containsOnly("ab");

        await().until(closed::isDone);
        assertThatEachRanOnce("b");
    }

    @Test
    void callsFollowTheEntitiesOfAPodThatOnlyLosesItsDatabase() throws IOException {
        start();
        pods.get(1).loseDatabase();
        pods.get(1).awaitOutage();

        assertThat(callAll(ids, basket -> basket.add("b"))).containsOnly("ab");

        assertThatEachRanOnce("b");
    }

    @Test
    void callsThatWaitForAConnectionFollowToo() throws IOException {
        start();
        pods.get(1).loseDatabase();

        assertThat(callAll(ids, basket -> basket.add("b"))).containsOnly("ab");

        assertThatEachRanOnce("b");
    }

    /** The node has not noticed its outage yet when such a pool gives up. */
    @Test
    void callsFollowFromAPoolThatFailsAtOnce() throws IOException {
        start();
        pods.get(1).proxy().close();
        pods.get(1).pool().close();

        assertThat(callAll(ids, basket -> basket.add("b"))).containsOnly("ab");

        assertThatEachRanOnce("b");
    }

    @Test
    void theCallsAndCastsOfOneSenderKeepTheirOrder() throws IOException {
        start();
        String name = "proxied-basket:" + idsOnSecondPod().get(0);
        DistributedSupervisor first = pods.get(0).supervisor();
        pods.get(1).loseDatabase();
        pods.get(1).awaitOutage();

        CompletableFuture<String> call = first.callAsync(name, "1");
        first.cast(name, "2");
        CompletableFuture<String> next = first.callAsync(name, "3");
        first.cast(name, "4");

        assertThat(first.<String>call(name, "5")).isEqualTo("a12345");
        assertThat(List.of(call.join(), next.join())).containsExactly("a1", "a123");
    }

    @Test
    void aCallFailsWithItsCauseWhenOnlyThePoolIsExhausted() throws Exception {
        start("spring.datasource.hikari.connection-timeout=2000");
        String id = idsOnSecondPod().get(0);
        pods.get(1).exhaustPool();
        long began = System.nanoTime();

        assertThatThrownBy(() -> basket(id).add("b"))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContainingAll("has executed nothing", "Connection is not available");

        assertFailedEarly(began);
    }

    @Test
    void aCallFollowsFromTheExhaustedPoolOfAPodThatShutsDown() throws Exception {
        start("spring.datasource.hikari.connection-timeout=5000");
        Pod second = pods.get(1);
        String name = "proxied-basket:" + idsOnSecondPod().get(0);
        second.exhaustPool();
        CompletableFuture<String> call = pods.get(0).supervisor().callAsync(name, "b");
        await().until(() -> second.pool().getHikariPoolMXBean().getThreadsAwaitingConnection() > 0);

        second.context().close();

        assertThat(call.join()).isEqualTo("ab");
    }

    @Test
    void keyedCallsAndNewEntitiesNeedNoRetryEither() throws IOException {
        start();
        pods.get(1).loseDatabase();
        pods.get(1).awaitOutage();

        var fresh = CompletableFuture.supplyAsync(() -> callAll(idsOf("new"), basket -> basket.add("n")), NEW_THREAD);
        assertThat(callAll(ids, basket -> basket.addOnce("b"))).containsOnly("ab");

        assertThat(fresh.join()).containsOnly("n");
        assertThatEachRanOnce("b");
    }

    @Test
    void aCallFailsWithItsCauseWhenNoPodHasTheDatabase() throws IOException {
        start();
        String id = idsOnSecondPod().get(0);
        for (Pod pod : pods) {
            pod.loseDatabase();
        }
        pods.get(1).awaitOutage();
        long began = System.nanoTime();

        assertThatThrownBy(() -> basket(id).add("b"))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContaining("has executed nothing, because the database does not answer");

        assertFailedEarly(began);
    }

    private static void assertFailedEarly(long beganNanos) {
        Duration took = Duration.ofNanos(System.nanoTime() - beganNanos);
        TimeLimits.check("a call that no node can serve", took, Duration.ofSeconds(4));
        assertThat(took).as("about half of the call timeout").isLessThan(Duration.ofSeconds(12));
    }

    private void assertThatEachRanOnce(String item) {
        assertThat(RUNS)
                .filteredOn(run -> run.endsWith("." + item))
                .containsExactlyInAnyOrderElementsOf(
                        ids.stream().map(id -> id + item).toList());
    }

    /** Returns the result or the failure of each call. */
    private List<String> callAll(List<String> which, Function<Basket, String> call) {
        List<CompletableFuture<String>> calls = which.stream()
                .map(id -> CompletableFuture.supplyAsync(() -> call.apply(basket(id)), NEW_THREAD)
                        .exceptionally(Throwable::toString))
                .toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    private static List<String> idsOf(String prefix) {
        return IntStream.range(0, 20).mapToObj(i -> prefix + "-" + i + ".").toList();
    }

    private List<String> idsOnSecondPod() {
        DistributedSupervisor second = pods.get(1).supervisor();
        return ids.stream()
                .filter(id -> second.localChildren().containsKey("proxied-basket:" + id))
                .toList();
    }

    private Basket basket(String id) {
        return pods.get(0).supervisor().entity(Basket.class, id);
    }
}
