package io.github.distributedsupervisor.boot.overload.memory;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.autoconfigure.PostgresServers;
import io.github.distributedsupervisor.boot.streams.Jvm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Requests wake more large entities than two nodes without settings can hold. A node has 400 MB of heap, or what
 * {@code -Dheap=256m} says, and ends when that is used up. It has only the C1 compiler, as in its first minutes.
 */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class PostgresWakingBurstIT {

    private static final int FIRST_ID = 10_000;
    private static final int BOOK_BYTES = 1_200_000;
    private static final String LOADS = "SELECT child_name, content FROM";
    private static final String LARGE_UPDATES = "UPDATE .*supervised_child SET updated_at.*set_config";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final List<Process> NODES = new ArrayList<>();
    private static final List<Integer> PORTS = new ArrayList<>();

    @TempDir
    static Path folder;

    private static PostgresServers server;
    private static SingleConnectionDataSource connection;
    private static JdbcTemplate sql;

    private final String shelf = UUID.randomUUID().toString().substring(0, 8);

    @BeforeAll
    static void start() throws IOException {
        server = new PostgresServers();
        server.restart("-c shared_preload_libraries=pg_stat_statements");
        connection = new SingleConnectionDataSource(server.url(), "postgres", "", true);
        sql = new JdbcTemplate(connection);
        sql.execute("CREATE EXTENSION pg_stat_statements");
        sql.execute("SET default_toast_compression = lz4"); // only for the copies that this test makes
        startNode();
        startNode();
        for (int node = 0; node < 2; node++) {
            int each = node;
            soon(() -> get(each, "nodes").join().equals("2"));
            soon(() -> get(each, "small/print/1").join().equals("1"));
        }
    }

    private static void startNode() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PORTS.add(free.getLocalPort());
        }
        ProcessBuilder node = Jvm.of(
                System.getProperty("java.class.path"), Library.class, "--server.port=" + PORTS.get(NODES.size()));
        List<String> command = node.command();
        command.set(command.indexOf("-Xmx256m"), "-Xmx" + System.getProperty("heap", "400m"));
        command.add(1, "-XX:TieredStopAtLevel=1");
        command.addAll(List.of(
                "--server.address=127.0.0.1",
                "--distributed-supervisor.cluster.name=library",
                "--distributed-supervisor.cluster.interface=127.0.0.1",
                "--spring.datasource.url=" + server.url(),
                "--spring.datasource.username=postgres"));
        NODES.add(node.redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start());
    }

    @AfterAll
    static void stop() {
        NODES.forEach(node -> node.destroyForcibly().onExit().join());
        connection.destroy();
        server.close();
    }

    @AfterEach
    void noNodeHasRunOutOfHeap() throws IOException {
        assertThat(NODES).as(Files.readString(folder.resolve("log"))).allMatch(Process::isAlive);
    }

    @Test
    void oneWakingLoadsItsRowOnceAndWritesItTwiceWithLz4() {
        shelve(1, BOOK_BYTES);
        awaitNoLoads();
        sql.execute("SELECT pg_stat_statements_reset()");

        assertThat(get(0, shelf + FIRST_ID + "/loans").join()).isEqualTo("0");
        awaitSleep();

        assertThat(sum("rows", LOADS)).isEqualTo(1);
        assertThat(sum("rows", LARGE_UPDATES)).isEqualTo(2);
        assertThat(sum("wal_bytes", LARGE_UPDATES)).isLessThan(3L * BOOK_BYTES);
        assertThat(compression()).isEqualTo("lz4");
        assertThat(copies()).isZero();
    }

    @Test
    void aWakingInACrowdCostsNoMore() {
        shelve(190, BOOK_BYTES);
        awaitNoLoads();

        burst(190, 2, "lines", BOOK_BYTES / Library.LINE_BYTES);
        awaitSleep();

        // on a busy machine, a few fall asleep before their calls arrive
        assertThat(sum("rows", LOADS)).isBetween(190L, 190L + 40);
        assertThat(sum("rows", LARGE_UPDATES)).isBetween(2L * 190, 2L * 190 + 40);
        assertThat(copies()).isLessThanOrEqualTo(40);
    }

    /** With one node, more than half of its web server's threads wait. */
    @ParameterizedTest
    @CsvSource({"190, 1200000, 1", "2000, 200000, 2", "40, 4000000, 1"})
    void allAreRead(int count, int bytes, int nodes) {
        shelve(count, bytes);

        burst(count, nodes, "lines", bytes / Library.LINE_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"lend", "lend-in-transaction"})
    void allAreChanged(String action) {
        shelve(190, BOOK_BYTES);

        burst(190, 2, action, 1);

        assertThat(compression()).isEqualTo("lz4");
    }

    @Test
    void allGetTheirMessages() {
        shelve(190, BOOK_BYTES);

        burst(190, 2, "give-back", 0);
        soon(() -> sql.queryForObject("SELECT count(*) FROM supervised_message", Long.class) == 0);

        burst(190, 2, "loans", -1);
    }

    /** Creates one book, and copies its row when it sleeps. */
    private void shelve(int count, int bytes) {
        int lines = bytes / Library.LINE_BYTES;
        assertThat(get(0, shelf + FIRST_ID + "/print/" + lines).join()).isEqualTo(Integer.toString(lines));
        awaitSleep();
        sql.update("""
                INSERT INTO supervised_child
                SELECT cluster_name, supervisor_name, name, child_type, phase, removed, incarnation, revision, updated_at,
                    overlay(content PLACING name::bytea FROM position(child_name::bytea IN content)), due_at
                FROM supervised_child, (SELECT ? || n AS name FROM generate_series(?, ?) n) copies WHERE child_name = ?
                """, "book:" + shelf, FIRST_ID + 1, FIRST_ID + count - 1, "book:" + shelf + FIRST_ID);
        sql.execute("CHECKPOINT");
        copies();
    }

    private static long sum(String column, String statements) {
        String sum = "SELECT coalesce(sum(" + column + "), 0) FROM pg_stat_statements WHERE query ~ ?";
        return sql.queryForObject(sum, Long.class, statements);
    }

    /** Of the first book, which the test has not copied. */
    private String compression() {
        String method = "SELECT pg_column_compression(content) FROM supervised_child WHERE child_name = ?";
        return sql.queryForObject(method, String.class, "book:" + shelf + FIRST_ID);
    }

    private int copies() {
        return IntStream.range(0, 2)
                .map(node -> Integer.parseInt(get(node, "copies/" + shelf).join()))
                .sum();
    }

    /** The comparison with the templates loads rows too. */
    private static void awaitNoLoads() {
        soon(() -> {
            sql.execute("SELECT pg_stat_statements_reset()");
            Thread.sleep(5_000);
            return sum("rows", LOADS) == 0;
        });
    }

    private void awaitSleep() {
        String awake = "SELECT count(*) FROM supervised_child WHERE phase <> 'PASSIVE' AND child_name LIKE ?";
        soon(() -> sql.queryForObject(awake, Long.class, "book:" + shelf + "%") == 0);
    }

    /** Sends one request for each book at once. Meanwhile, small entities are changed and created, one after the other. */
    private void burst(int count, int nodes, String action, int answer) {
        sql.execute("SELECT pg_stat_statements_reset()");
        long began = System.nanoTime();
        List<CompletableFuture<String>> answers = IntStream.range(0, count)
                .mapToObj(i -> get(i % nodes, shelf + (FIRST_ID + i) + "/" + action))
                .toList();
        CompletableFuture<Long> ended = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> System.nanoTime());
        long slowest = 0;
        List<String> ofSmall = new ArrayList<>();
        for (int i = 0; !ended.isDone(); i++) {
            long sent = System.nanoTime();
            ofSmall.add(get(0, (i % 2 == 0 ? "small" : "small-" + shelf + i) + "/print/1")
                    .join());
            slowest = Math.max(slowest, System.nanoTime() - sent);
            ended.copy().completeOnTimeout(0L, 200, TimeUnit.MILLISECONDS).join();
        }
        Map<String, Long> counts = answers.stream()
                .map(CompletableFuture::join)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        System.out.printf(
                "SEEN %s of %d books through %d nodes: %d ms, a small entity at most %d ms%n",
                action, count, nodes, (ended.join() - began) / 1_000_000, slowest / 1_000_000);

        assertThat(counts).isEqualTo(Map.of(Integer.toString(answer), (long) count));
        assertThat(ofSmall).containsOnly("1");
    }

    private static CompletableFuture<String> get(int node, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORTS.get(node) + "/" + path))
                .timeout(Duration.ofMinutes(3))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> failure != null
                        ? failure.toString()
                        : response.statusCode() == 200 ? response.body() : "status " + response.statusCode());
    }

    private static void soon(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(300))
                .failFast(() -> !NODES.stream().allMatch(Process::isAlive))
                .until(condition);
    }
}
