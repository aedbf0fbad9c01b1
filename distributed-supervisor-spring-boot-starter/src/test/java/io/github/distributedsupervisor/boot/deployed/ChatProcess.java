package io.github.distributedsupervisor.boot.deployed;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Starts a {@link ChatApplication}, and uses it as a browser and a platform would. */
final class ChatProcess {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Process process;
    private final Path log;

    ChatProcess(Path log, List<String> properties) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ChatApplication.class.getName()));
        properties.forEach(property -> command.add("--" + property));
        Files.createDirectories(log.getParent());
        this.log = log;
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    void awaitStart() {
        await(log.toString())
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(200))
                .failFast(() -> !process.isAlive())
                .until(() -> !facts("PORT").isEmpty());
    }

    String output() {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> facts(String kind) {
        String start = "FACT " + kind + " ";
        return output().lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + facts("PORT").get(0) + path));
    }

    CompletableFuture<String> getLater(String path) {
        return HTTP.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(HttpResponse::body);
    }

    String get(String path) {
        return getLater(path).join();
    }

    int post(String path, String json) {
        return HTTP.sendAsync(
                        request(path)
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(json))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    /** Opens an event stream, and returns the lines that it has got so far. */
    List<String> openStream(String room) {
        List<String> lines = new CopyOnWriteArrayList<>();
        var unused = HTTP.sendAsync(request("/events/" + room).build(), HttpResponse.BodyHandlers.ofLines())
                .thenAcceptAsync(response -> response.body().forEach(lines::add), task -> new Thread(task).start());
        await().until(() -> !lines.isEmpty());
        return lines;
    }

    void fetch(String child) {
        await().pollInterval(Duration.ofMillis(200))
                .until(() -> get("/fetch/" + child).equals("true"));
    }

    /** Sends SIGTERM. Unlike the process itself, its handle leaves the standard input open. */
    void terminate() {
        process.toHandle().destroy();
    }

    void stop() {
        terminate();
        await().until(() -> !process.isAlive());
    }

    void kill() {
        if (process.isAlive()) { // onExit() would wait for another process that has got its pid
            process.destroyForcibly().onExit().join();
        }
    }
}
