package io.github.distributedsupervisor.sample.browser;

import static io.github.distributedsupervisor.sample.browser.Browser.ENTER;
import static io.github.distributedsupervisor.sample.browser.Browser.TAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.shop.BackOffice;
import io.github.distributedsupervisor.shop.GuardedOffice;
import io.github.distributedsupervisor.shop.ShopApplication;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.context.ConfigurableApplicationContext;

/** An operator repairs a node on PostgreSQL whose console is behind the login form of Spring Security. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class GuardedBrowserIT {

    private static Browser browser;
    private static ConfigurableApplicationContext shop;
    private static DistributedSupervisor supervisor;
    private static MessageOperations messages;
    private static ConsolePage page;

    public interface Scanner {
        String scan();
    }

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
        shop = new Shops().inThisProcess("shop-1", "--spring.main.sources=" + GuardedOffice.class.getName());
        supervisor = shop.getBean(DistributedSupervisor.class);
        messages = supervisor.operations().messages();
        page = new ConsolePage(browser, "http://localhost:" + Shops.portOf(shop));
        browser.open(page.application() + "/supervisor/");
        logIn();
    }

    private static void logIn() {
        await().until(() -> page.count("#username") == 1);
        browser.run("document.getElementById('username').focus()");
        browser.press("otto" + TAB + "secret" + ENTER);
        await().ignoreExceptions().until(() -> browser.text("#link").equals("Live"));
        // the browser has advice for the form of Spring Security
        assertThat(browser.messages()).allMatch(each -> each.contains("/login") || each.contains("Failed to load"));
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
        if (shop != null) {
            shop.close();
        }
    }

    @BeforeEach
    void openOnAPhone() {
        browser.resize(390, 700);
        page.open("");
    }

    @AfterEach
    void repair() {
        ShopApplication.BROKEN.clear();
        messages.discardAll("webhook");
        page.assertNoErrors();
    }

    @Test
    void anExpiredLoginShowsNothingAsLiveAndReportsNoActionAsDone() throws IOException {
        page.open("?child=prices");
        page.ask("#drawer [data-key=terminate]");
        // the operator confirms before the page has noticed
        browser.run("""
                window.ask = fetch;
                return ask('data/children').then((answer) => answer.json()).then((last) => {
                  window.fetch = (path, ...rest) => (path.startsWith('data/children') ? Promise.resolve(Response.json(last)) : ask(path, ...rest));
                });
                """);

        shop.getBean(GuardedOffice.class).expireLogins();
        page.confirm();

        browser.awaitText("#notice[data-tone=bad]", "prices is as it was. Your login has expired");
        assertThat(supervisor.whereis("prices")).isPresent();
        browser.run("window.fetch = ask");
        page.awaitHeadline("bad", "Old data, from ");
        assertThat(browser.text("#reason")).startsWith("Your login has expired");
        assertThat(browser.text("#link")).startsWith("No news for");
        assertThat(browser.text("#drawer .condition")).isEqualTo("Was running");
        assertThat(page.count("button.act:enabled")).isZero();
        assertThat(page.count("main section:not([hidden]) .old")).isEqualTo(page.count("main section:not([hidden])"));
        browser.click("#drawer .close");
        page.assertSound("expired-login");

        browser.open(page.application() + "/supervisor/");
        logIn();
        page.awaitHeadline("good", "Everything runs");
    }

    @Test
    void aTerminatedWorkerOrJobIsMissingAndCanBeStarted() throws IOException {
        for (String name : List.of("prices", "restock")) {
            page.open("?child=" + name);
            page.act("#drawer [data-key=terminate]");

            page.awaitHeadline("warn", name + " is missing");
            page.assertSound("missing");
            page.act("#missing [aria-label='Start " + name + "']");

            browser.awaitText("#notice", name + " has started");
            page.awaitHeadline("good", "Everything runs");
            assertThat(supervisor.whereis(name)).isPresent();
        }
        browser.awaitText("#jobs [data-key=restock]", "succeeded in");
    }

    @Test
    void anOutageIsRedAndComesBeforeAMissingJob() {
        supervisor.terminateChild("restock");
        List<String> waiting = IntStream.range(0, 8).mapToObj(i -> "far-" + i).toList();
        waiting.forEach(
                name -> supervisor.startChild(ChildSpec.of("feed").name(name).requiredNode("shop-9")));
        try {
            page.awaitHeadline("bad", "Most children do not run");
            browser.awaitText("#findings", "restock is missing");
            assertThat(browser.text("#findings li")).startsWith("8 children are waiting for a node");
        } finally {
            waiting.forEach(supervisor::terminateChild);
            page.act("#missing [data-key=start]");
        }
        page.awaitHeadline("good", "Everything runs");
    }

    /** The page gets the answers of this node, with other statuses. */
    @Test
    void anOutageIsRedWhateverTheChildrenWaitFor() {
        page.awaitHeadline("good", "Everything runs");
        browser.run("""
                const ask = fetch;
                window.fetch = (path, ...rest) => ask(path, ...rest).then(async (answer) => {
                  if (!path.startsWith('data/children')) return answer;
                  const summary = await answer.json();
                  const { total } = summary.children;
                  return Response.json({ ...summary, statuses: { [window.cause]: total }, children: { total, running: 0 } });
                });
                window.cause = 'WAITING';
                """);
        Map.of("WAITING", "waiting", "STARTING", "starting", "MOVING", "moving", "RESTARTING", "restarting")
                .forEach((status, word) -> {
                    browser.run("window.cause = arguments[0]", status);
                    browser.awaitText("#findings", "children are " + word);
                    page.awaitHeadline("bad", "No child runs");
                });
    }

    @Test
    void aPausedWorkerIsNotGreen() {
        supervisor.startChild(ChildSpec.of("feed").name("rates").schedule("poll", Schedule.every(Duration.ofHours(1))));
        try {
            supervisor.operations().pauseSchedules("rates");

            page.awaitHeadline("warn", "The schedules of rates are paused");
            browser.awaitText("#rows [data-key=rates]", "Paused");
        } finally {
            supervisor.terminateChild("rates");
        }
        page.awaitHeadline("good", "Everything runs");
    }

    @Test
    void theTimelineOfAJobSaysWhichRunsItKeeps() {
        page.open("?child=restock");

        browser.awaitText("#drawer .timeline", "one success and one failure a minute");
    }

    @Test
    void aTypeANodeOrAStatusLeadsToItsChildren() throws IOException {
        for (String filter : List.of("#workers .who a", "#nodes .node a", "#statuses [data-key=RUNNING]")) {
            page.open("");
            browser.awaitText("#workers", "feed");
            assertThat(isOnScreen("#rows tr")).isFalse();

            browser.click(filter);

            browser.awaitText("#matches", " found");
            assertThat(isOnScreen("#rows tr")).as(filter).isTrue();
            assertThat(hasFocus("#children")).isTrue();
        }
        assertThat(browser.text("#status :checked")).isEqualTo("Running");
        page.photograph("filtered");
    }

    private static boolean isOnScreen(String selector) {
        return browser.run(
                        "const { top, bottom } = document.querySelector(arguments[0]).getBoundingClientRect();"
                                + " return top >= 0 && bottom <= innerHeight",
                        selector)
                .asBoolean();
    }

    private static boolean hasFocus(String selector) {
        return browser.run("return document.activeElement.matches(arguments[0])", selector)
                .asBoolean();
    }

    private static void pressOn(String selector, String keys) {
        await().until(() -> page.count(selector + ":not(:disabled)") > 0);
        browser.run("document.querySelector(arguments[0]).focus()", selector);
        browser.press(keys);
    }

    private static void actByKeyboard(String button) {
        pressOn(button, ENTER);
        await().until(() -> page.count("#confirm[open]") == 1);
        browser.press(TAB + ENTER);
    }

    private static void failEventsOf(String... customers) {
        for (String customer : customers) {
            ShopApplication.BROKEN.add(customer);
            shop.publishEvent(new BackOffice.Shipped(customer));
        }
        await().until(() -> page.count("#failed-messages li") == customers.length);
    }

    @Test
    void theFocusStaysNearADiscardedEvent() {
        failEventsOf("acme", "globex");

        actByKeyboard("#failed-messages [data-key=discard]");
        await().until(() -> page.count("#failed-messages li") == 1);
        assertThat(hasFocus("#failed-messages li")).isTrue();

        actByKeyboard("#failed-messages [data-key=discard]");
        await().until(() -> page.count("#messages[hidden]") == 1);
        assertThat(hasFocus("#messages ~ section")).isTrue();
    }

    @Test
    void theFocusStaysNearATerminatedChild() {
        List.of("spare-1", "spare-2")
                .forEach(name -> supervisor.startChild(ChildSpec.of("feed").name(name)));
        pressOn("#rows [data-key=spare-1] a", ENTER);

        actByKeyboard("#drawer [data-key=terminate]");
        await().until(() -> page.count("#rows [data-key=spare-1], #drawer[open]") == 0);
        await().until(() -> hasFocus("#rows [data-key=spare-2]"));

        page.open("?child=spare-2"); // nothing on the page has opened it
        actByKeyboard("#drawer [data-key=terminate]");
        await().until(() -> hasFocus("#children"));
    }

    @Test
    void listsRetriesAndDiscardsTheFailuresOfOneKey() throws IOException {
        failEventsOf("acme", "globex", "initech");
        pressOn("#failed-type", "webhook");
        pressOn("#failed-key", "acme" + ENTER);

        await().until(() -> page.count("#failed-messages li") == 1);
        assertThat(browser.text("#failed-messages")).contains("acme");
        assertThat(hasFocus("#failed-key")).isTrue();
        page.assertSound("one-key");

        ShopApplication.BROKEN.remove("acme");
        page.act("#messages .dated > .bar [data-key=repeat]");
        browser.awaitText("#notice", "The key acme of webhook gets its failed events again");
        browser.awaitText("#messages", "No failed message is on this page");

        browser.run("document.getElementById('failed-key').select()");
        pressOn("#failed-key", "globex" + ENTER);
        browser.awaitText("#failed-messages", "globex");
        page.act("#messages .dated > .bar [data-key=discard]");
        browser.awaitText("#notice", "The key globex of webhook is rid of its failed events");

        await().untilAsserted(() ->
                assertThat(messages.failed(10)).singleElement().asString().contains("initech"));
    }

    @Test
    void listsAndFindsRegistrations() throws IOException {
        List<Registration> scanners = IntStream.range(0, 25)
                .mapToObj(i -> supervisor.register("scanner:%02d".formatted(i), Scanner.class, () -> "beep"))
                .toList();
        try {
            browser.awaitText("#registrations", "25 objects are registered. To find one");
            assertThat(page.count("#registrations li")).isEqualTo(20);
            assertThat(browser.text("#registrations li")).startsWith("scanner:00on shop-1 since ");

            pressOn("#search", "scanner:2");

            await().until(() -> page.count("#registrations li") == 5);
            page.assertSound("registrations");
        } finally {
            scanners.forEach(Registration::close);
        }
        await().until(() -> page.count("#registrations[hidden]") == 1);
    }
}
