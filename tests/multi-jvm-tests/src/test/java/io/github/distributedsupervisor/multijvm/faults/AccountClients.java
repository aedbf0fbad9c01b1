package io.github.distributedsupervisor.multijvm.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The customers of the accounts example. They run in a process of their own, because only a network namespace reaches the
 * replicas. It reads commands, prints {@code busy} when a load is under way, and ends each command with one line.
 */
final class AccountClients {

    private static final int ACCOUNTS = 100;
    private static final long FIRST_DEPOSIT = 1_000_000;
    private static final int CLIENTS = 32;

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(1))
            .build();
    private final AtomicLongArray expected = new AtomicLongArray(ACCOUNTS);
    private final Map<Integer, Integer> statuses = new ConcurrentSkipListMap<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger bookings = new AtomicInteger();
    private final List<String> replicas;

    private AccountClients(List<String> replicas) {
        this.replicas = replicas;
    }

    public static void main(String[] replicas) {
        AccountClients clients = new AccountClients(List.of(replicas));
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> System.out.println(clients.answer(line.split(" ", -1))));
    }

    private String answer(String[] words) {
        int number = Integer.parseInt(words[1]);
        return switch (words[0]) {
            case "open" -> load(ACCOUNTS, this::open);
            case "transfer" -> load(number, i -> transfer());
            case "deposit" -> load(3_000, i -> depositWithoutRetry(number, i % ACCOUNTS));
            case "bookings" -> "bookings=" + bookings;
            case "ping" -> "status=" + send(number, "GET", "nobody", null, 3).status();
            case "hosted" ->
                ""
                        + StringUtils.countOccurrencesOf(
                                send(number, "GET", "/actuator/supervisor?node=replica-" + number, null, 3)
                                        .body(),
                                "\"account:a");
            default -> audit();
        };
    }

    private String load(int count, IntConsumer step) {
        statuses.clear();
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<CompletableFuture<Void>> steps = IntStream.range(0, count)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> step.accept(i), threads))
                    .toList();
            steps.get(count / 5).join();
            System.out.println("busy");
            steps.forEach(CompletableFuture::join);
            return statuses.toString();
        } finally {
            threads.shutdownNow();
        }
    }

    private void open(int account) {
        retry("PUT", "a" + account, null);
        retry("POST", "a" + account + "/deposits?amount=" + FIRST_DEPOSIT, "first");
        expected.set(account, FIRST_DEPOSIT);
        bookings.addAndGet(2);
    }

    private void transfer() {
        int request = requests.incrementAndGet();
        SplittableRandom random = new SplittableRandom(request);
        int from = random.nextInt(ACCOUNTS);
        int to = random.nextInt(ACCOUNTS);
        int amount = 1 + random.nextInt(1_000);
        retry("POST", "a" + from + "/transfers?to=a" + to + "&amount=" + amount, "transfer-" + request);
        expected.addAndGet(from, -amount);
        expected.addAndGet(to, amount);
        bookings.addAndGet(2);
    }

    private void depositWithoutRetry(int replica, int account) {
        send(replica, "POST", "a" + account + "/deposits?amount=1", null, 30);
        expected.incrementAndGet(account);
        bookings.incrementAndGet();
    }

    private String audit() {

        long created = 0;
        int wrong = 0;
        JsonMapper json = new JsonMapper();
        for (int account = 0; account < ACCOUNTS; account++) {
            JsonNode statement = json.readTree(retry("GET", "a" + account, null));
            long difference = statement.get("balance").asLong() - expected.get(account);

            created += difference;
            wrong += difference == 0 ? 0 : 1;
        }
        int wrongInList = ACCOUNTS;
        for (JsonNode listed : json.readTree(retry("GET", "/accounts", null))) {
            int account = Integer.parseInt(listed.get("id").asString().substring(1));
            wrongInList -= listed.get("balance").asLong() == expected.get(account) ? 1 : 0;
        }
        return "created=" + created + " wrong_accounts=" + wrong + " wrong_in_list=" + wrongInList;
    }

    /** Gives up on a request sooner than the replica does, so that repetitions also meet calls that are still open. */
    private String retry(String method, String path, String key) {
        for (int attempt = ThreadLocalRandom.current().nextInt(2); ; attempt++) {
            Response response = send(attempt % 2, method, path, key, 4);
            if (response.status() == 200) {
                return response.body();
            }
            if (response.status() > 0 && response.status() < 500) {
                throw new IllegalStateException(path + ": " + response);
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    /** The status is 0 when there was no answer. */
    private record Response(int status, String body) {}

    private Response send(int replica, String method, String path, String key, int seconds) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + replicas.get(replica) + ":8080/accounts/")
                                .resolve(path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(Duration.ofSeconds(seconds));
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        Response response;
        try {
            HttpResponse<String> answer = client.send(request.build(), BodyHandlers.ofString());
            response = new Response(answer.statusCode(), answer.body());
        } catch (IOException e) {
            response = new Response(0, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        statuses.merge(response.status(), 1, Integer::sum);
        return response;
    }
}
