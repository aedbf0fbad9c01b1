package io.github.distributedsupervisor.compatibility.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.web.client.RestClient;

/** A new database in the PostgreSQL of {@code .ci/postgresql}, and replicas of the shop in this JVM. */
final class Shop implements AutoCloseable {

    static final String POSTGRESQL = "postgresql.url";
    static final Duration PATIENCE = Duration.ofMinutes(1);

    final String database = "shop_" + UUID.randomUUID().toString().replace("-", "");
    final URI server = URI.create(System.getProperty(POSTGRESQL).substring("jdbc:".length()));
    final String url = "jdbc:" + server.resolve(database);

    /** Has connections of its own, so it sees only what is committed. */
    final JdbcTemplate sql = connect(url);

    private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();

    Shop() {
        connect(System.getProperty(POSTGRESQL)).execute("create database " + database);
        new ResourceDatabasePopulator(new ClassPathResource("transactions.sql"))
                .execute(Objects.requireNonNull(sql.getDataSource()));
    }

    private static JdbcTemplate connect(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url, "postgres", ""));
    }

    static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts one more replica with the recommended settings, unless the properties have others. */
    void start(String... properties) {
        replicas.add(new SpringApplicationBuilder(ShopApplication.class)
                .registerShutdownHook(false)
                .properties(
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.main.banner-mode=off",
                        "spring.datasource.url=" + url,
                        "spring.datasource.username=postgres",
                        "spring.datasource.hikari.pool-name=shop",
                        "spring.jpa.open-in-view=false",
                        "distributed-supervisor.call-timeout=40s",
                        "distributed-supervisor.rebalance.stable-after=1h",
                        "distributed-supervisor.store.initialize-schema=always",
                        "distributed-supervisor.cluster.name=" + database,
                        "distributed-supervisor.cluster.port=" + freePort())
                .properties(properties)
                .run());
        await().atMost(PATIENCE).until(() -> supervisor().nodes().size() == replicas.size());
    }

    void stopOldest() {
        replicas.remove(0).close();
    }

    <T> T bean(Class<T> type) {
        return replicas.get(0).getBean(type);
    }

    DistributedSupervisor supervisor() {
        return bean(DistributedSupervisor.class);
    }

    Account account(String id) {
        return supervisor().entity("account", id, Account.class);
    }

    /** Returns the status and the body. */
    String post(String path) {
        return RestClient.create("http://127.0.0.1:" + bean(Environment.class).getProperty("local.server.port"))
                .post()
                .uri(path)
                .exchange(
                        (request, response) -> response.getStatusCode().value() + " " + response.bodyTo(String.class));
    }

    List<String> column(String query, Object... arguments) {
        return sql.queryForList(query, String.class, arguments);
    }

    List<String> notes(String subject) {
        return column("select content from note where subject = ?", subject);
    }

    /** Whether the committed row of the account has this balance. */
    boolean hasSaved(String id, long balance) {
        return !column(
                        "select phase from supervised_child where child_name = ? and position(convert_to(?, 'UTF8') in content) > 0",
                        "account:" + id,
                        AccountChild.stateWith(balance))
                .isEmpty();
    }

    /** The table has exactly these bookings, and both the child and its row have their sum. */
    void assertBooked(String id, long... amounts) {
        long balance = LongStream.of(amounts).sum();
        assertThat(account(id).balance()).as("the child's balance").isEqualTo(balance);
        assertThat(sql.queryForList("select amount from booking where account = ?", Long.class, id))
                .as("the bookings")
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.of(amounts).boxed().toList());
        assertThat(hasSaved(id, balance)).as("the child's row has %d", balance).isTrue();
    }

    static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
    }

    @Override
    public void close() {
        while (!replicas.isEmpty()) {
            stopOldest();
        }
        connect(System.getProperty(POSTGRESQL)).execute("drop database " + database + " with (force)");
    }
}
