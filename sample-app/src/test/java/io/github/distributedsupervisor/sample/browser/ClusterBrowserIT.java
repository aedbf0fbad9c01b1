package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.shop.ShopApplication;
import io.github.distributedsupervisor.shop.ShopApplication.Cart;
import io.github.distributedsupervisor.shop.ShopApplication.Payment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The console tells the truth while a second node, which is a real process, is drained, killed or frozen. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class ClusterBrowserIT {

    private static final int WORKERS = 28;
    private static final Shops SHOPS = new Shops();

    private static Browser browser;
    private static ConfigurableApplicationContext first;
    private static ConsolePage page;

    private @Nullable Process second;
    private int secondPort;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
        startFirst();
        supervisor()
                .startChildren(IntStream.range(0, WORKERS)
                        .mapToObj(i -> ChildSpec.of("feed").name("feed-%02d".formatted(i)))
                        .toList());
    }

    private static void startFirst() {
        first = SHOPS.inThisProcess("shop-1");
        page = new ConsolePage(browser, "http://localhost:" + Shops.portOf(first));
    }

    private static DistributedSupervisor supervisor() {
        return first.getBean(DistributedSupervisor.class);
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
        if (first != null) {
            first.close();
        }
    }

    @AfterEach
    void endSecondNode() {
        if (second != null) {
            second.destroyForcibly().onExit().join();
        }
        page.assertNoErrors();
    }

    private Process startSecond(String name, String access) throws IOException {
        secondPort = Shops.freePort();
        page.open("");
        page.awaitHeadline("good", "Everything runs");
        page.watch();
        Process process = SHOPS.asProcess(name, secondPort, access);
        second = process;
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> childrenOn(name) > 3);
        assertThat(page.seen()).as("while a node joins").noneMatch(each -> each.contains("node is missing"));
        page.open("");
        page.awaitHeadline("good", "Everything runs");
        return process;
    }

    private static long childrenOn(String name) {
        return supervisor().operations().overview().nodes().entrySet().stream()
                .filter(node -> node.getKey().name().equals(name))
                .mapToLong(node -> node.getValue())
                .sum();
    }

    /** Waits until the children have stopped moving, and returns how many run on a node. */
    private static long settledOn(String name) {
        long[] last = {-1};
        await().pollInterval(Duration.ofSeconds(3)).until(() -> last[0] == (last[0] = childrenOn(name)));
        return last[0];
    }

    @Test
    void aDrainKeepsTheTotalAndAKillShowsOnBothPages() throws IOException {
        Process process = startSecond("shop-2", "unrestricted");
        settledOn("shop-2");
        page.open("");
        page.awaitHeadline("good", "Everything runs");
        long total = supervisor().operations().overview().children().total();
        page.watch();

        page.act("[aria-label='Drain shop-2']");
        await().until(() -> childrenOn("shop-2") == 0);
        browser.awaitText("#health[data-tone=good]", "shop-2 takes no children");
        page.act("[aria-label='Undrain shop-2']");
        await().until(() -> childrenOn("shop-2") > 3);
        settledOn("shop-2");
        page.awaitHeadline("good", "Everything runs");

        assertThat(page.seen())
                .allMatch(each -> each.contains("| " + total + " children, page"))
                .allMatch(each -> !each.contains(" run on ") || each.contains(" of " + total + " run"));

        long workers;
        long hosted;
        try (Browser phone = Browser.start()) {
            ConsolePage own = new ConsolePage(phone, "http://localhost:" + secondPort);
            phone.resize(320, 640);
            own.open("?child=feed-00");
            phone.awaitText("#drawer .condition", "Running");
            phone.awaitText("#drawer .actions", "Restart");
            page.watch();
            hosted = childrenOn("shop-2");
            workers = supervisor()
                    .operations()
                    .children(ChildQuery.ALL.type("feed").node("shop-2"))
                    .total();

            process.destroyForcibly();

            phone.awaitText("#drawer .old", "Old data, from ");
            assertThat(phone.text("#drawer .condition")).isEqualTo("Was running");
            assertThat(own.count("button.act:enabled")).isZero();
            assertThat(phone.run("return document.title").asString()).startsWith("Old data, from ");
            own.assertSound("killed-own-node");
        }
        browser.awaitText("#news", "shop-2 was lost");
        assertThat(browser.text("#news summary")).startsWith("Where they started");
        page.awaitHeadline("good", "Everything runs");
        List<String> seen = page.seen();
        // its workers wait, but a job that is between two runs may have started again already
        assertThat(seen)
                .anyMatch(each -> LongStream.rangeClosed(workers, hosted)
                        .anyMatch(
                                waiting -> each.startsWith("bad | shop-2 was lost, and " + waiting + " children wait")))
                .noneMatch(each -> each.contains("shop-1 does not answer"))
                .filteredOn(each -> each.startsWith("good"))
                .allMatch(each -> each.contains(WORKERS + " workers"));
    }

    @Test
    void aReaderGetsNoActionsAndAFrozenNodeIsNeverGreen() throws Exception {
        Process process = startSecond("shop-3", "read_only");
        IntStream.range(0, 3)
                .forEach(i -> supervisor().entity("cart", "c" + i, Cart.class).buy("tea", new Payment("Ann", "1")));
        first.publishEvent(new ShopApplication.Sold("tea"));
        ConsolePage readOnly = new ConsolePage(browser, "http://localhost:" + secondPort);
        readOnly.open("?child=restock");
        browser.awaitText("#footer", "Read-only");
        browser.awaitText("#listeners", "invoice");
        browser.awaitText("#drawer .runs", "2 s after each run");
        assertThat(ConsolePage.texts(browser.run(
                        "return [...document.querySelectorAll('button.act')].map(button => button.textContent)")))
                .containsOnly("What if …");
        settledOn("shop-3");
        page.open("");
        browser.awaitText("#health[data-tone=good]", "3 entities, 2 listeners, 2 jobs and 28 workers on 2 nodes");
        page.assertSound("well");
        page.watch();

        freeze(process);
        long frozenAt = System.nanoTime();

        browser.awaitText("header", "shop-3 does not answer");
        TimeLimits.check("naming a frozen node", Duration.ofNanos(System.nanoTime() - frozenAt), Duration.ofSeconds(3));
        assertThat(page.count("[data-key=accept-losses]")).isZero();
        page.photograph("silent-node");
        browser.awaitText("#health[data-tone=good]", "28 workers on 1 node");
        assertThat(childrenOn("shop-1")).isGreaterThanOrEqualTo(WORKERS);
        assertThat(page.seen().stream().dropWhile(each -> each.startsWith("good")))
                .isNotEmpty()
                .noneMatch(each -> each.contains("shop-1 does not answer"))
                .filteredOn(each -> each.startsWith("good"))
                .allMatch(each -> each.contains("28 workers on 1 node"));
    }

    private static void freeze(Process process) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Only a node that was never listed beside the frozen one waits for the outage tolerance. */
    @Test
    void anOperatorEndsTheWaitForAFrozenPredecessor() throws Exception {
        Process process = startSecond("shop-4", "read_only");
        first.close();
        freeze(process);
        startFirst();

        page.open("");

        browser.awaitText("#role", "has been active");
        browser.awaitText("#health[data-tone=bad] #verdict", " was lost, and ");
        page.assertSound("lost-node");
        assertThat(supervisor().operations().role().orElseThrow().remaining()).isGreaterThan(Duration.ofSeconds(20));

        assertThat(page.ask("#health [data-key=accept-losses]")).contains("children run twice");
        page.confirm();

        await().atMost(Duration.ofSeconds(20))
                .until(() -> supervisor().operations().role().orElseThrow().remaining() == null);
        page.awaitHeadline("good", "Everything runs");
        assertThat(page.count("[data-key=accept-losses]")).isZero();
    }

    /** The list of active nodes is as after the restore of a backup. */
    @Test
    void aStandbySaysWhyItWaitsAndTakesOverWhenTold() throws IOException {
        await().until(() -> supervisor().nodes().stream().allMatch(SupervisorNode::local));
        first.close();
        assertThat(new JdbcTemplate(new DriverManagerDataSource(System.getProperty("postgresql.url"), "postgres", ""))
                        .update(
                                "UPDATE supervisor_group SET nodes = ?, term = term + 1,"
                                        + " tolerance_millis = ? WHERE cluster_name = ?",
                                Group.MARK + "0123456789abcdef@127.0.0.1:" + (SHOPS.clusterPort + 9),
                                Group.FOREVER,
                                SHOPS.cluster))
                .isOne();
        startFirst();

        page.open("");

        page.awaitHeadline("warn", "This node is a standby");
        assertThat(browser.text("#none")).contains("A standby does not know the children");
        assertThat(page.count(".old")).isZero();
        page.assertSound("standby");
        page.act("#health [data-key=accept-losses]");
        browser.awaitText("#notice", "no longer waits");
        page.awaitHeadline("good", "Everything runs");
    }
}
