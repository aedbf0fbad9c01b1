package io.github.distributedsupervisor.sample.browser;

import static io.github.distributedsupervisor.sample.browser.Browser.ENTER;
import static io.github.distributedsupervisor.sample.browser.Browser.ESCAPE;
import static io.github.distributedsupervisor.sample.browser.Browser.TAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.sample.TickerWallApplication;
import io.github.distributedsupervisor.sample.feed.Crash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** The wall and the console work in a browser, also with a context path and a read-only console. */
class ConsoleBrowserIT {

    private static final int GUESTS = 60;

    private static Browser browser;
    private static ConfigurableApplicationContext writer;
    private static ConfigurableApplicationContext reader;
    private static DistributedSupervisor supervisor;
    private static String cluster;
    private static String port;

    @SupervisedChild("guest")
    static class Guest implements Child {}

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
        cluster = "--distributed-supervisor.cluster.name=" + UUID.randomUUID();
        port = "--distributed-supervisor.cluster.port="
                + (28_000 + 10 * ThreadLocalRandom.current().nextInt(90));
        writer = node(cluster, port, "writer", "unrestricted", "");
        reader = node(cluster, port, "reader", "read_only", "/below");
        supervisor = writer.getBean(DistributedSupervisor.class);
        IntStream.range(0, GUESTS)
                .forEach(i -> supervisor.startChild(ChildSpec.of("guest").name("guest-%02d".formatted(i))));
        await().until(() -> supervisor.operations().overview().children().total() == GUESTS + 24);
    }

    private static ConfigurableApplicationContext node(
            String cluster, String port, String name, String access, String contextPath) {
        return new SpringApplication(TickerWallApplication.class)
                .run(
                        cluster,
                        port,
                        "--server.port=0",
                        "--spring.profiles.active=no-database",
                        "--server.servlet.context-path=" + contextPath,
                        "--distributed-supervisor.node-name=" + name,
                        "--management.endpoint.supervisor.access=" + access);
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
        Stream.of(reader, writer).filter(Objects::nonNull).forEach(ConfigurableApplicationContext::close);
    }

    @BeforeEach
    void desktopInDaylight() {
        browser.preferColours("light");
        browser.resize(1280, 900);
    }

    @AfterEach
    void pageHasNoErrorsAndAsksNobodyElse() {
        assertThat(browser.messages()).isEmpty();
        assertThat(browser.run("return performance.getEntriesByType('resource').map(entry => entry.name)"
                        + ".filter(name => !name.startsWith(location.origin + '/'))"))
                .isEmpty();
    }

    private static String address(ConfigurableApplicationContext node, String path) {
        String contextPath = node.getEnvironment().getProperty("server.servlet.context-path", "");
        int port = ((WebServerApplicationContext) node).getWebServer().getPort();
        return "http://localhost:" + port + contextPath + path;
    }

    private static void console(ConfigurableApplicationContext node, String query) {
        browser.open(address(node, "/supervisor/" + query));
        browser.awaitText("#link", "Live");
    }

    private static List<String> names() {
        return browser.run("return [...document.querySelectorAll('#rows a')].map(link => link.textContent)")
                .valueStream()
                .map(name -> name.asString())
                .toList();
    }

    @Test
    void wallLeadsToConsole() {
        browser.open(address(writer, "/"));
        browser.awaitText("#running", "24");

        browser.click("footer a[href='supervisor/']");

        browser.awaitText("#link", "Live");
        browser.awaitText("#verdict", "Everything runs");
        assertThat(browser.text("#nodes")).contains("writer", "reader");
    }

    /** The stream stays open but brings nothing, as that of a frozen node. */
    @Test
    void wallShowsTheAgeOfItsDataWhileItsNodeIsSilent() {
        browser.open(address(writer, "/"));
        browser.awaitText("#link", "live");
        ScheduledExecutorService sender = (ScheduledExecutorService)
                Objects.requireNonNull(ReflectionTestUtils.getField(writer.getBean("wallStream"), "sender"));
        Semaphore thaw = new Semaphore(0);

        sender.execute(thaw::acquireUninterruptibly);
        try {
            await().until(() -> browser.text("#link[data-state=lost]").matches("data is \\d+ s old"));
        } finally {
            thaw.release();
        }

        browser.awaitText("#link[data-state=live]", "live");
    }

    /** The requests of the page get no answers, as from a frozen node. */
    @Test
    void consoleLosesItsGreenBeforeItCallsItsDataOld() {
        console(writer, "");
        ConsolePage page = new ConsolePage(browser, "");
        page.awaitHeadline("good", "Everything runs");
        page.watch();

        browser.run("window.fetch = () => new Promise(() => {})");

        page.awaitHeadline("bad", "Old data");
        assertThat(page.seen()).anyMatch(each -> each.startsWith("warn | The state of nodes"));
    }

    /** The summary waits for a frozen node, while the node of the page says which one that is. */
    @Test
    void consoleNamesTheFrozenNodeThatDelaysItsData() {
        console(writer, "");
        String frozen = reader.getBean(DistributedSupervisor.class)
                .operations()
                .local()
                .node()
                .id();

        browser.run("""
                const silent = [arguments[0]];
                window.fetch = (path) => (path.startsWith('data/pulse') ? Promise.resolve(Response.json({ silent })) : new Promise(() => {}));
                """, frozen);

        browser.awaitText("#health[data-tone=bad]", "Old data");
        browser.awaitText("#findings", "reader does not answer");
    }

    @Test
    void wallDoesNotCallADrainedNodeLeaving() {
        SupervisorNode node = supervisor.nodes().stream()
                .filter(each -> !each.local())
                .findFirst()
                .orElseThrow();
        browser.open(address(writer, "/"));

        supervisor.operations().drain(node);

        browser.awaitText("#nodes", "0 feeds · takes no feeds");
        await().ignoreExceptions().untilAsserted(() -> supervisor.operations().undrain(node));
    }

    /** The page is told of this process instead of a new one, and its clock is set forward. */
    @Test
    void wallTellsASlowStartFromAFailedOne() {
        browser.open(address(writer, "/"));
        browser.awaitText("#running", "24");
        browser.run(
                "window.alive = true; const ask = fetch; window.fetch = (path, ...rest) => path.startsWith('api/')"
                        + " && path !== 'api/trading' ? Promise.resolve(Response.json({pid: 1, log: 'the-log', alive})) : ask(path, ...rest)");
        browser.click("#add-node");
        browser.awaitText("#notice", "it takes some seconds");

        browser.run("const now = Date.now; Date.now = () => now() + 600000");
        browser.awaitText("#notice", "is still starting");

        browser.run("alive = false");
        browser.awaitText("#notice", "has ended before it joined. Its log says why: the-log");
    }

    @Test
    void wallLeadsVisitorThroughFailover() {
        browser.open(address(writer, "/"));
        browser.awaitText("#guide [aria-current]", "kill it");
        ConfigurableApplicationContext victim = node(cluster, port, "victim", "read_only", "");
        try {
            browser.awaitText("#node-count", "3");
            victim.getBean(HazelcastInstance.class).getLifecycleService().terminate();

            browser.awaitText("#guide [aria-current]", "what happened");
            browser.click("#guide a");
            browser.awaitText("#news", "victim");
        } finally {
            victim.close();
        }
    }

    /** Only the fastest of three attempts counts, because the machine may be busy. */
    @Test
    void showsACrashWithinTwoSeconds() {
        console(writer, "?search=BRENT");
        browser.awaitText("#rows", "BRENT");
        long fastest = Long.MAX_VALUE;
        for (int i = 1; i <= 3; i++) {
            String restarts = Integer.toString(i);
            long begin = System.nanoTime();
            supervisor.cast("BRENT", new Crash("for the test"));
            await().pollInterval(Duration.ofMillis(20))
                    .until(() -> browser.text("#rows td:last-child").equals(restarts));
            fastest = Math.min(fastest, System.nanoTime() - begin);
            await().until(() ->
                    supervisor.whereis("BRENT").orElseThrow().status().name().equals("RUNNING"));
        }
        assertThat(Duration.ofNanos(fastest)).isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void addressHoldsFiltersPageAndOrder() {
        console(writer, "");
        browser.run("const search = document.querySelector('#search'); search.value = 'guest-';"
                + " search.dispatchEvent(new Event('input'))");
        browser.awaitText("#matches", "60 children found, page 1 of 2");
        browser.click("[data-column=name] button"); // descending
        await().until(() -> names().get(0).equals("guest-59"));
        browser.click("#next");
        await().until(() -> names().size() == 10);
        String copied = browser.run("return location.href").asString();

        browser.open("about:blank");
        browser.open(copied);

        await().until(() -> names().size() == 10);
        assertThat(names()).startsWith("guest-09").endsWith("guest-00");
        assertThat(browser.run("return document.querySelector('#search').value").asString())
                .isEqualTo("guest-");
        browser.click("#previous");
        await().until(() -> names().size() == 50);
    }

    @Test
    void markupInFailuresIsText() {
        String markup = "<img src=x onerror=\"document.title='harmed'\"><b>bold</b>";
        supervisor.cast("EURUSD", new Crash(markup));

        console(writer, "?child=EURUSD");

        browser.awaitText("#drawer summary", markup);
        assertThat(browser.run("return document.querySelectorAll('#drawer img, #drawer b').length")
                        .asInt())
                .isZero();
    }

    @Test
    void timelineTellsWhatHappenedToChild() {
        console(writer, "?child=COPPER");

        browser.awaitText("#drawer .timeline", "Started on ");
    }

    @Test
    void readersSeeWhatLosingANodeWouldMean() throws IOException {
        console(reader, "");

        browser.click("[aria-label='What if writer is lost']");

        browser.awaitText("#confirm-text", "on reader");
        assertThat(browser.text("#confirm-text")).contains("children would move to it");
        assertAccessible("what if");
        browser.press(ESCAPE);
    }

    @Test
    void terminatesAfterConfirmationByKeyboard() {
        console(writer, "");
        browser.press(TAB + ENTER); // jumps to the search field
        browser.press("guest-42");
        await().until(() -> names().equals(List.of("guest-42")));
        tabTo("guest-42");
        browser.press(ENTER);
        browser.awaitText("#drawer .actions", "Terminate");
        browser.awaitText("#drawer .facts", "a worker");
        tabTo("Terminate …");
        browser.press(ENTER);
        browser.awaitText("#confirm-text", "It ends for good");
        browser.press(ESCAPE);
        assertThat(supervisor.whereis("guest-42")).isPresent();
        assertThat(focused()).isEqualTo("Terminate …");

        browser.press(ENTER);
        tabTo("Terminate");
        browser.press(ENTER);

        await().until(() -> supervisor.whereis("guest-42").isEmpty());
        browser.awaitText("#notice", "guest-42 has ended");
        browser.awaitText("#none", "No child matches");
        supervisor.startChild(ChildSpec.of("guest").name("guest-42"));
    }

    private static void tabTo(String label) {
        for (int i = 0; i < 40 && !focused().equals(label); i++) {
            browser.press(TAB);
        }
        assertThat(focused()).isEqualTo(label);
    }

    private static String focused() {
        return browser.run("return document.activeElement.textContent").asString();
    }

    @Test
    void readOnlyConsoleOffersAndAcceptsNoActions() {
        console(reader, "?child=COPPER");
        browser.awaitText("#drawer .facts", "Mailbox");

        assertThat(browser.text("#drawer .actions")).isEmpty();
        assertThat(browser.text("#nodes")).doesNotContain("Drain");
        assertThat(browser.text("#footer")).contains("Read-only");
        assertThat(browser.run("return fetch('data/child?name=COPPER&action=terminate', {method: 'POST',"
                                + " headers: {'X-Supervisor-Console': '1'}}).then(answer => answer.status)")
                        .asInt())
                .isEqualTo(403);
        assertThat(browser.messages()).singleElement().asString().contains("403");
        assertThat(supervisor.whereis("COPPER")).isPresent();
    }

    @Test
    void hiddenPageSendsNoRequests() {
        console(writer, "");
        browser.run(
                "window.asked = 0; const ask = window.fetch; window.fetch = (...all) => { asked++; return ask(...all) }");
        String turn = "Object.defineProperty(document, 'hidden', {value: arguments[0], configurable: true});"
                + " document.dispatchEvent(new Event('visibilitychange'))";
        browser.run(turn + "; window.asked = 0", true);

        await().during(Duration.ofSeconds(2))
                .until(() -> browser.run("return asked").asInt() == 0);

        browser.run(turn, false);
        await().until(() -> browser.run("return asked").asInt() > 1);
    }

    @Test
    void followsTheColoursOfTheSystem() {
        console(writer, "");
        String colour = "return getComputedStyle(document.body).backgroundColor";
        String light = browser.run(colour).asString();

        browser.preferColours("dark");

        assertThat(browser.run(colour).asString()).isNotEqualTo(light).isEqualTo("rgb(13, 19, 27)");
    }

    @Test
    void isAccessible() throws IOException {
        supervisor.cast("WHEAT", new Crash("for the test"));
        for (String scheme : List.of("light", "dark")) {
            for (int width : List.of(1280, 390)) {
                browser.preferColours(scheme);
                browser.resize(width, 900);
                browser.open(address(writer, "/"));
                browser.awaitText("#running", "24");
                assertAccessible("wall, " + scheme + ", " + width);
                console(writer, "?status=RUNNING&node=writer");
                browser.awaitText("#rows", "guest");
                assertAccessible("console, " + scheme + ", " + width);
                console(writer, "?child=WHEAT");
                browser.awaitText("#drawer .failures", "for the test");
                assertAccessible("child, " + scheme + ", " + width);
                browser.click("#drawer .actions button:nth-child(2)");
                browser.awaitText("#confirm-title", "Move");
                assertAccessible("confirmation, " + scheme + ", " + width);
            }
        }
    }

    private static void assertAccessible(String page) throws IOException {
        assertAccessible(browser, page);
    }

    static void assertAccessible(Browser browser, String page) throws IOException {
        try (InputStream axe = Objects.requireNonNull(ConsoleBrowserIT.class.getResourceAsStream("/axe.min.js"))) {
            browser.run(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
        }
        assertThat(browser.run(
                                "return axe.run().then(result => result.violations.flatMap(violation =>"
                                        + " violation.nodes.map(node => violation.id + ': ' + node.html + ' ' + node.failureSummary)))")
                        .valueStream()
                        .map(violation -> violation.asString()))
                .as(page)
                .isEmpty();
    }
}
