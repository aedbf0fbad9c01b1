package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.shop.BackOffice;
import io.github.distributedsupervisor.shop.ShopApplication;
import io.github.distributedsupervisor.shop.ShopApplication.Cart;
import io.github.distributedsupervisor.shop.ShopApplication.Payment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** An operator uses the console of one node through nginx. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class OperatorBrowserIT {

    private static final Payment PAYMENT = new Payment("Ann", "4111-1111");
    private static final String NIGHTLY = "accounting.nightlyReconciliation";
    private static final String NIGHTLY_ROW = "#jobs [data-key='" + NIGHTLY + "'] ";

    private static Browser browser;
    private static ConfigurableApplicationContext shop;
    private static DistributedSupervisor supervisor;
    private static MessageOperations messages;
    private static Nginx proxy;
    private static ConsolePage page;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        browser = Browser.start();
        shop = new Shops()
                .inThisProcess(
                        "shop-1",
                        "--distributed-supervisor.restart.backoff.initial=10ms",
                        "--distributed-supervisor.restart.backoff.multiplier=2.2",
                        "--distributed-supervisor.restart.backoff.reset-after=1h");
        supervisor = shop.getBean(DistributedSupervisor.class);
        messages = supervisor.operations().messages();
        supervisor.startChild(ChildSpec.of("feed").name("EURUSD"));
        proxy = new Nginx(folder, Shops.portOf(shop));
        page = new ConsolePage(browser, proxy.address());
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {browser, proxy, shop}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @AfterEach
    void repair() throws IOException {
        proxy.repair();
        ShopApplication.BROKEN.clear();
        List.of("cart", "invoice").forEach(messages::resume);
        List.of("cart", "invoice", "webhook").forEach(messages::repeatAll);
        page.assertNoErrors();
    }

    private static void sell(int events) {
        IntStream.range(0, events).forEach(i -> shop.publishEvent(new ShopApplication.Sold("tea")));
    }

    @Test
    void aProxyWithoutItsNodeMeansNoConnectionAndOldData() throws IOException {
        page.open("");
        page.awaitHeadline("good", "Everything runs");
        int actions = page.count("button.act");

        proxy.fail("all");

        page.awaitHeadline("bad", "Old data, from ");
        assertThat(browser.text("#reason")).contains("No connection to the node (status 502)");
        assertThat(browser.run("return document.title").asString()).startsWith("Old data, from ");
        assertThat(page.count("main section:not([hidden]) .old")).isEqualTo(page.count("main section:not([hidden])"));
        assertThat(page.count("button.act:disabled")).isPositive().isEqualTo(actions);
        assertThat(browser.run(
                                "return [...document.querySelectorAll('header, .body')].map(part => part.textContent).join()")
                        .asString())
                .contains("Was running")
                .doesNotContain("login", "Running");
        page.assertSound("old-data");

        proxy.repair();
        page.awaitHeadline("good", "Everything runs");
        await().until(() -> page.count("button.act:disabled, .old") == 0);

        proxy.fail("login");
        browser.awaitText("#reason", "Your login has expired");
    }

    @Test
    void oneRequestThatFailsWhileThePageLoadsIsRepeated() throws IOException {
        proxy.fail("about");
        proxy.fail("messages");
        page.open("");

        page.awaitHeadline("warn", "The state of durable messages is not known");
        browser.awaitText("#listeners .old", "Not known. No connection");
        assertThat(browser.text("#nodes")).doesNotContain("Old data");
        assertThat(page.count("#jobs button")).isZero();

        proxy.repair();
        browser.awaitText("#jobs", "Run now");
        page.awaitHeadline("good", "Everything runs");
    }

    @Test
    void aPausedListenerIsInTheHeadlineTheTableAndItsPlots() throws IOException {
        sell(5);
        page.open("");
        page.act("[aria-label='Pause messages to invoice']");
        await().until(() -> messages.backlog().due() == 0
                && messages.backlogByType().stream().anyMatch(type -> type.paused()));
        sell(120);

        page.awaitHeadline("warn", "invoice is paused, and 120 events wait");
        browser.awaitText("#rows [data-key='invoice:events']", "Paused");
        browser.awaitText("#listeners [data-key=invoice] [data-key=waiting] strong", "120");
        browser.awaitText("#listeners [data-key=invoice] [data-key=rate] figcaption", "second: 0");
        await().until(() -> browser.run("return fetch('data/work').then(answer => answer.text())")
                .asString()
                .contains("\"waiting\":120")); // the node has sampled it
        page.assertSound("paused-listener");

        page.act("[aria-label='Resume messages to invoice']");
        await().untilAsserted(() -> assertThat(browser.text("#listeners [data-key=invoice] [data-key=rate] small"))
                .matches(".*at most ([5-9]|[12]\\d)\\b.*"));
        browser.awaitText("#listeners [data-key=invoice] [data-key=waiting] figcaption", "Waiting: 0");
        page.awaitHeadline("good", "Everything runs");
        page.open("");
        browser.awaitText("#listeners [data-key=invoice] [data-key=waiting] small", "at most 120");
    }

    @Test
    void aListenerShowsItsHeldKeys() throws IOException {
        ShopApplication.BROKEN.addAll(List.of("acme", "globex"));
        for (int i = 0; i < 4; i++) {
            List.of("acme", "globex", "initech").forEach(each -> shop.publishEvent(new BackOffice.Shipped(each)));
        }

        page.open("");

        browser.awaitText("#listeners [data-key=webhook]", "2 keys are held, and 6 events wait behind them.");
        page.assertSound("held-keys");
        browser.click("#listeners .held a");
        browser.awaitText("#drawer .inbox", "Holds back3 later events of its key");
    }

    @Test
    void jobsHaveTheirScheduleInWordsTheirResultAndTheirPause() throws IOException {
        page.open("");
        browser.awaitText("#jobs [data-key=restock]", "succeeded in");
        assertThat(browser.text("#jobs"))
                .contains("2 s after each run", "Every Monday to Friday at 03:30 (Europe/Berlin)", "Next runIn ")
                .doesNotContain("PT2S");

        page.act("[aria-label='Pause restock']");
        page.awaitHeadline("warn", "The job restock is paused");
        browser.awaitText("#rows [data-key=restock]", "Paused");
        ShopApplication.BROKEN.add("ledger");
        page.act(NIGHTLY_ROW + "[data-key=run-now]");
        browser.awaitText("#findings", "The job " + NIGHTLY + " has failed");
        assertThat(browser.text(NIGHTLY_ROW)).contains("failed after", "the ledger is locked");
        page.assertSound("jobs");

        ShopApplication.BROKEN.clear();
        page.act("[aria-label='Resume restock']");
        page.act(NIGHTLY_ROW + "[data-key=run-now]");
        page.awaitHeadline("good", "Everything runs");
    }

    @Test
    void putsSchedulesIntoWordsOnlyWhereItIsSure() {
        page.open("");
        Map.ofEntries(
                        Map.entry("fixedRate PT1H30M", "Every 1 h 30 min"),
                        Map.entry("fixedDelay PT0.5S #2", "0.5 s after each run"),
                        Map.entry("PT48H", "Every 2 d"),
                        Map.entry("once", "Once"),
                        Map.entry("@daily", "Every day at 00:00"),
                        Map.entry("0 0 6,18 * * ? Z", "Every day at 06:00 and 18:00 (UTC)"),
                        Map.entry("*/10 * * * * *", "Every 10 seconds"),
                        Map.entry("0 15 * * * *", "Every hour at minute 15"),
                        Map.entry("0 0 0 L * *", "On the last day of each month at 00:00"),
                        Map.entry(
                                "0 */5 9-17 * * 6,7", "Every 5 minutes from 09:00 to 17:59, every Saturday and Sunday"),
                        Map.entry("0 */7 * * * *", "By the cron expression 0 */7 * * * *"),
                        Map.entry("0 0 0 1 * MON", "By the cron expression 0 0 0 1 * MON"),
                        Map.entry("0 0 0 ? * FRI#1", "By the cron expression 0 0 0 ? * FRI#1"),
                        Map.entry("0 0 0 1 1 *", "By the cron expression 0 0 0 1 1 *"))
                .forEach((schedule, words) -> assertThat(browser.run(
                                        "return import('./schedules.js').then(it => it.scheduleText(arguments[0]))",
                                        schedule)
                                .asString())
                        .isEqualTo(words));
    }

    @Test
    void anEntityShowsItsFailureItsBacklogAndItsNextAttemptAndKeepsTheFocus() throws IOException {
        ShopApplication.BROKEN.add("soap");
        Cart cart = supervisor.messages().to("cart", "acme/17", Cart.class);
        cart.buy("soap", PAYMENT);
        IntStream.range(0, 20).forEach(i -> cart.buy("tea", PAYMENT));
        supervisor
                .messages()
                .after(Duration.ofDays(1))
                .to("cart", "other", Cart.class)
                .buy("tea", PAYMENT);

        page.open("?child=cart:acme/17");

        browser.awaitText("#drawer .inbox", "21 messages wait (1 failing).");
        browser.awaitText("#drawer .condition", "A message has failed");
        assertThat(browser.text("#drawer .inbox")).contains("cannot sell soap", "Next attempt");
        page.assertSound("failing-entity");
        assertKeepsFocus("#drawer .inbox [data-key=repeat]", "#drawer .inbox .failed small");

        page.open("");
        browser.awaitText("#rows [data-key='cart:acme/17']", "Failing");
        assertKeepsFocus("#failed-messages [data-key=discard]", "#failed-messages time");
        page.assertSound("failing");
    }

    @Test
    void runNowKeepsTheFocus() {
        page.open("?child=restock");
        assertKeepsFocus("#drawer [data-key=run-now]", "#drawer .run time");
    }

    /** Waits until a text near the button has changed. */
    private static void assertKeepsFocus(String button, String changing) {
        await().until(() -> page.count(button + ":enabled") == 1 && page.count(changing) > 0);
        browser.run("document.querySelector(arguments[0]).focus()", button);
        String before = browser.text(changing);

        await().until(() -> !browser.text(changing).equals(before));

        assertThat(browser.run("return document.activeElement.matches(arguments[0])", button)
                        .asBoolean())
                .isTrue();
    }

    @Test
    void terminateSaysWhatBecomesOfEachKind() {
        Cart cart = supervisor.entity("cart", "ann", Cart.class);
        cart.buy("tea", PAYMENT);
        Map.of("EURUSD", "Messages to this name fail", "restock", "until you start it")
                .forEach((child, text) -> {
                    page.open("?child=" + child);
                    browser.awaitText("#jobs", "restock");
                    assertThat(page.ask("#drawer [data-key=terminate]")).contains(text);
                });
        page.open("?child=cart:ann");
        browser.awaitText("#drawer .facts", "an entity");

        assertThat(page.ask("#drawer [data-key=terminate]")).contains("creates it again, with an empty state");
        page.confirm();

        browser.awaitText("#notice", "cart:ann has ended");
        assertThat(cart.items()).isEmpty();
    }

    @Test
    void aCrashingChildShowsTheRuleThatAppliesAndItsNextStart() throws IOException {
        supervisor.startChild(ChildSpec.of("feed").name("endless"));
        supervisor.startChild(ChildSpec.of("feed").name("limited").intensity(3, Duration.ofMinutes(5)));
        for (int i = 1; i <= 12; i++) {
            int restarts = i;
            await().until(() -> supervisor.whereis("endless").orElseThrow().status() == ChildStatus.RUNNING);
            supervisor.cast("endless", "crash");
            await().until(() -> supervisor.whereis("endless").orElseThrow().restarts() == restarts);
        }

        page.open("?child=endless");
        browser.awaitText("#drawer .facts", "Next startIn ");
        assertThat(browser.text("#drawer .facts")).contains("Restarts12There is no limit");
        page.awaitHeadline("warn", "1 child is restarting");
        page.assertSound("crashing");
        page.open("?child=limited");
        browser.awaitText("#drawer .facts", "in the last 5 min. More than 3 put it into quarantine");
        page.open("?child=restock");
        browser.awaitText("#drawer .facts", "There is no limit");
        List.of("endless", "limited").forEach(supervisor::terminateChild);
    }

    @Test
    void theSearchIgnoresCase() {
        supervisor.entity("cart", "EurUsd-Trader", Cart.class).buy("tea", PAYMENT);
        await().until(() ->
                supervisor.whereis("cart:EurUsd-Trader").orElseThrow().status() == ChildStatus.PASSIVE);

        page.open("?search=eurusd");

        browser.awaitText("#matches", "2 children found");
        assertThat(browser.text("#rows")).contains("EURUSD", "cart:EurUsd-Trader");
    }

    @Test
    void aLinkThatDoesNotWorkGetsAPlainMessageAndLetsBackWork() {
        Map.of(
                        "?node=shop-9", "The node shop-9 is not in the cluster",
                        "?status=dancing", "There is no status “DANCING”",
                        "?sort=mood", "This link does not work any more")
                .forEach((link, text) -> {
                    page.open("?search=before");
                    page.open(link);
                    browser.awaitText("#none", text);
                    page.awaitHeadline("good", "Everything runs");

                    browser.run("history.back()");

                    browser.awaitText("#none", "No child matches");
                });
        page.open("?node=shop-9");
        browser.click("#clear");
        browser.awaitText("#rows", "EURUSD");
    }

    /** Only the fastest of three attempts counts, because the machine may be busy. */
    @Test
    void theTimelineShowsRestartsAndRunsPromptly() {
        page.open("?child=" + NIGHTLY);
        browser.awaitText("#drawer .timeline", "Started on");
        Map.of("run-now", "The job ran", "restart", "Restarted on").forEach((action, event) -> {
            String newest = "return [...document.querySelectorAll('#drawer .timeline li')]"
                    + ".find(item => item.textContent.includes(arguments[0]))?.firstChild.dateTime ?? '2000-01-01T00:00:00Z'";
            long fastest = Long.MAX_VALUE;
            for (int i = 0; i < 3; i++) {
                page.ask("#drawer [data-key=" + action + "]");
                Instant begin = Instant.now();
                page.confirm();
                await(action)
                        .until(() -> Instant.parse(browser.run(newest, event).asString())
                                .isAfter(begin));
                fastest =
                        Math.min(fastest, Duration.between(begin, Instant.now()).toMillis());
                browser.awaitText("#drawer .condition", "Scheduled");
            }
            assertThat(fastest).as(action).isLessThan(4_000);
        });
    }
}
