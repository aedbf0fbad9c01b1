package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Controls a Chromium without a window, through the WebDriver protocol. */
public final class Browser implements AutoCloseable {

    static final String TAB = "\uE004";
    public static final String ENTER = "\uE007";
    static final String ESCAPE = "\uE00C";

    private static final Pattern STARTED = Pattern.compile("started successfully on port (\\d+)");
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpClient http = HttpClient.newHttpClient();
    private final Path profile;
    private final Process driver;
    private final String session;

    private Browser(String chromium, String chromedriver) throws IOException {
        profile = Files.createTempDirectory("chromium");
        driver = new ProcessBuilder(chromedriver, "--port=0")
                .redirectErrorStream(true)
                .start();
        String server = "http://127.0.0.1:" + portOf(driver.inputReader());
        List<String> arguments = new ArrayList<>(List.of(
                "--headless",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-sync",
                "--no-first-run",
                "--window-size=1280,900",
                "--user-data-dir=" + profile));
        if ("root".equals(System.getProperty("user.name"))) {
            arguments.add("--no-sandbox"); // for root, Chromium does not start with a sandbox
        }
        Map<String, ?> options = Map.of("binary", chromium, "args", arguments);
        JsonNode started = send(
                "POST",
                server + "/session",
                Map.of(
                        "capabilities",
                        Map.of(
                                "alwaysMatch",
                                Map.of("goog:chromeOptions", options, "goog:loggingPrefs", Map.of("browser", "ALL")))));
        session = server + "/session/" + started.get("sessionId").asString();
    }

    /** Starts a browser. When none is installed, skips the test, or fails if {@code CI=true} is set. */
    public static Browser start() throws IOException {
        String chromium = find("chromium", "chromium-browser", "google-chrome");
        String chromedriver = find("chromedriver");
        if (chromium == null || chromedriver == null) {
            assertThat(System.getenv("CI")).as("no chromium and chromedriver").isNotEqualTo("true");
            return Assumptions.abort("no chromium and chromedriver");
        }
        return new Browser(chromium, chromedriver);
    }

    private static @Nullable String find(String... programs) {
        List<String> directories =
                List.of(System.getenv().getOrDefault("PATH", "").split(":"));
        return Stream.of(programs)
                .flatMap(program -> directories.stream().map(directory -> Path.of(directory, program)))
                .filter(Files::isExecutable)
                .findFirst()
                .map(Path::toString)
                .orElse(null);
    }

    private static String portOf(BufferedReader output) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher started = STARTED.matcher(line);
            if (started.find()) {
                return started.group(1);
            }
        }
        throw new IOException("chromedriver did not start");
    }

    public void open(String address) {
        send("POST", session + "/url", Map.of("url", address));
    }

    /** Runs the body of a function in the page and returns its result, also that of a promise. */
    public JsonNode run(String script, Object... arguments) {
        return send("POST", session + "/execute/sync", Map.of("script", script, "args", List.of(arguments)));
    }

    String text(String selector) {
        return run("return document.querySelector(arguments[0])?.textContent ?? ''", selector)
                .asString();
    }

    void awaitText(String selector, String part) {
        await().pollInterval(Duration.ofMillis(150))
                .untilAsserted(() -> assertThat(text(selector)).contains(part));
    }

    void click(String selector) {
        run("document.querySelector(arguments[0]).click()", selector);
    }

    /** Presses keys one after the other, wherever the focus is. */
    public void press(String keys) {
        List<Map<String, String>> actions = keys.codePoints()
                .mapToObj(Character::toString)
                .flatMap(key ->
                        Stream.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key)))
                .toList();
        send(
                "POST",
                session + "/actions",
                Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", actions))));
    }

    void preferColours(String scheme) {
        tell(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    void resize(int width, int height) {
        tell(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 700));
    }

    /** Saves what the window shows as a PNG. */
    void photograph(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(
                file,
                Base64.getDecoder()
                        .decode(send("GET", session + "/screenshot", null).asString()));
    }

    private void tell(String command, Map<String, ?> parameters) {
        send("POST", session + "/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    /** The new messages on the console of the browser, including its own errors. */
    List<String> messages() {
        return send("POST", session + "/se/log", Map.of("type", "browser"))
                .valueStream()
                .map(entry -> entry.get("message").asString())
                .toList();
    }

    private JsonNode send(String method, String address, @Nullable Map<String, ?> content) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .method(
                        method,
                        content == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(JSON.writeValueAsString(content)))
                .build();
        try {
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            JsonNode value = JSON.readTree(response.body()).get("value");
            if (response.statusCode() != 200) {
                throw new IllegalStateException(value.get("message").asString());
            }
            return value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            send("DELETE", session, null);
        } finally {
            driver.destroy();
            FileSystemUtils.deleteRecursively(profile);
        }
    }
}
