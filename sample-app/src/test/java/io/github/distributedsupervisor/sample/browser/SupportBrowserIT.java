package io.github.distributedsupervisor.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.shop.ShopApplication;
import io.github.distributedsupervisor.shop.ShopApplication.Cart;
import io.github.distributedsupervisor.shop.ShopApplication.Content;
import io.github.distributedsupervisor.shop.ShopApplication.Payment;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** The console shows states and durable messages as text, in the recommended set-up. Its pictures are in {@code target/screenshots}. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class SupportBrowserIT {

    private static final String SCRIPT =
            "<script>document.title='harmed'</script><img src=x onerror=\"document.title='harmed'\">";
    private static final Payment PAYMENT = new Payment("Ann", "4111-1111");

    private static Browser browser;
    private static ConfigurableApplicationContext shop;
    private static DistributedSupervisor supervisor;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
        shop = SpringApplication.run(
                ShopApplication.class,
                "--spring.config.name=shop",
                "--spring.datasource.url=" + System.getProperty("postgresql.url"),
                "--spring.datasource.username=postgres",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--logging.level.root=warn",
                "--management.endpoint.supervisor.access=unrestricted",
                "--distributed-supervisor.node-name=shop-1",
                "--distributed-supervisor.cluster.name=" + UUID.randomUUID(),
                "--distributed-supervisor.cluster.port="
                        + (29_000 + 10 * ThreadLocalRandom.current().nextInt(90)),
                "--distributed-supervisor.call-timeout=60s",
                "--distributed-supervisor.messages.max-attempts=1",
                "--distributed-supervisor.console.enabled=true",
                "--distributed-supervisor.console.show-states=true");
        supervisor = shop.getBean(DistributedSupervisor.class);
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

    @AfterEach
    void pageHasNoErrors() {
        assertThat(browser.messages()).isEmpty();
    }

    private static void open(String query) {
        int port = ((WebServerApplicationContext) shop).getWebServer().getPort();
        browser.open("http://localhost:" + port + "/supervisor/" + query);
        browser.awaitText("#link", "Live");
    }

    /** No markup has become an element, no card is shown, and the page fits each screen. */
    private static void assertSound(String page, String part) throws IOException {
        assertThat(browser.run("return document.querySelectorAll('body script, body img').length")
                        .asInt())
                .isZero();
        assertThat(browser.run("return document.title").asString()).doesNotContain("harmed");
        assertThat(browser.text("body")).doesNotContain(PAYMENT.card());
        for (int width : List.of(320, 1280)) {
            browser.preferColours(width < 700 ? "dark" : "light");
            browser.resize(width, 900);
            browser.run("document.querySelector(arguments[0]).scrollIntoView({block: 'center'})", part);
            browser.photograph(Path.of("target", "screenshots", page + "-" + width + ".png"));
            ConsoleBrowserIT.assertAccessible(browser, page + ", " + width);
            assertThat(browser.run(
                                    "const part = document.querySelector(arguments[0]);"
                                            + " return Math.max(document.documentElement.scrollWidth, part.scrollWidth)",
                                    part)
                            .asInt())
                    .isLessThanOrEqualTo(width);
        }
    }

    private static void fillAndAwaitSleep(String id, Content content) {
        supervisor.entity("cart", id, Cart.class).fill(content);
        await().until(() -> supervisor.whereis("cart:" + id).orElseThrow().status() == ChildStatus.PASSIVE);
    }

    private static void showState(String id) {
        open("?child=cart:" + id);
        browser.awaitText("#drawer .state", "Saved state");
        assertThat(browser.text("#drawer .state .content"))
                .as("before somebody asks")
                .isEmpty();
        browser.click("#drawer .state button");
        browser.awaitText("#drawer .state", "Read again");
    }

    @Test
    void showsTheStateOfASleepingChildAsATreeOfTexts() throws IOException {
        List<Object> ring = new ArrayList<>();
        ring.add(ring);
        List<String> items = IntStream.range(0, 150).mapToObj(i -> "item " + i).toList();
        fillAndAwaitSleep(
                "ann", new Content(SCRIPT, PAYMENT, items, Map.of(SCRIPT, 1, "ring", ring, "letter", "x".repeat(600))));
        long incarnation = supervisor.whereis("cart:ann").orElseThrow().incarnation();

        showState("ann");

        assertThat(browser.text("#drawer .tree"))
                .contains("note: \"" + SCRIPT + "\"", SCRIPT + ": 1", "holder: \"Ann\"", "card: hidden")
                .contains("50 more parts are left out", "and 100 more characters", "refers to an object around it");
        assertThat(browser.run("return fetch('data/state?name=cart:ann').then(answer => answer.text())")
                        .asString())
                .contains("Ann")
                .doesNotContain(PAYMENT.card());
        assertSound("state", "#drawer .state");
        assertThat(browser.text("#drawer .tree"))
                .as("after the page has refreshed itself")
                .contains("Ann");
        assertThat(supervisor.whereis("cart:ann").orElseThrow().incarnation()).isEqualTo(incarnation);
    }

    @Test
    void saysWhyItShowsNoValuesOfAClassThatIsGone() throws IOException, SQLException {
        fillAndAwaitSleep("old", new Content("a note", PAYMENT, List.of("tea"), Map.of()));
        try (Connection connection = shop.getBean(DataSource.class).getConnection();
                PreparedStatement rename = connection.prepareStatement(
                        "update supervised_child set content ="
                                + " decode(replace(encode(content, 'escape'), '$Payment', '$Removed'), 'escape') where child_name = 'cart:old'")) {
            assertThat(rename.executeUpdate()).isPositive();
        }

        showState("old");

        assertThat(browser.text("#drawer .state [role=alert]")).contains("does not have the class", "Removed");
        assertThat(browser.text("#drawer .tree")).contains("a note", "holder: not shown", "card: not shown");
        assertSound("class-gone", "#drawer .state");
    }

    @Test
    void repeatsAndDiscardsDeadLetters() throws IOException {
        ShopApplication.BROKEN.add(SCRIPT);
        for (String id : List.of("bob", "eve")) {
            Cart cart = supervisor.messages().to("cart", id, Cart.class);
            cart.buy(SCRIPT, PAYMENT);
            cart.buy("tea", PAYMENT);
        }
        supervisor
                .messages()
                .after(Duration.ofDays(1))
                .to("cart", "bob", Cart.class)
                .buy("milk", PAYMENT);
        await().until(() -> supervisor.operations().messages().backlog().deadLetters() == 2);

        open("");

        browser.awaitText("#entities", "2 messages wait, 1 is delayed, 2 are dead letters");
        assertThat(browser.text("#failed-messages li"))
                .contains(
                        "to cart:bob", "[" + SCRIPT + ", Payment[holder=Ann, card=(hidden)]]", "cannot sell " + SCRIPT);
        browser.awaitText("#verdict", "2 messages to cart are dead letters");
        browser.awaitText("#rows [data-key='cart:bob']", "Blocked");
        assertThat(browser.text("#failed-messages")).doesNotContain("Next attempt");
        assertSound("messages", "#messages");
        browser.click("#failed-messages a");
        browser.awaitText("#drawer .failures", "cannot sell " + SCRIPT);
        browser.awaitText("#drawer .condition", "A dead letter holds back its later messages");
        browser.click("#drawer .close");

        ShopApplication.BROKEN.clear();
        act("Retry", "cart:bob");
        await().untilAsserted(() ->
                assertThat(supervisor.entity("cart", "bob", Cart.class).items()).containsExactly(SCRIPT, "tea"));
        await().untilAsserted(() -> assertThat(browser.text("#failed-messages")).doesNotContain("cart:bob"));
        act("Discard", "cart:eve");
        await().untilAsserted(() ->
                assertThat(supervisor.entity("cart", "eve", Cart.class).items()).containsExactly("tea"));
        browser.awaitText("#entities", ". 1 message is delayed.");
        assertThat(browser.text("#verdict")).doesNotContain("dead");
    }

    @Test
    void pausesATypeAndPagesThroughItsFailedMessages() throws IOException {
        ShopApplication.BROKEN.add("soap");
        MessageOperations operations = supervisor.operations().messages();
        open("");
        browser.awaitText("#entities", "cart");
        actOnType("Pause", "is paused");
        IntStream.range(0, 103)
                .forEach(i ->
                        supervisor.messages().to("cart", "c" + i, Cart.class).buy("soap", PAYMENT));
        browser.awaitText("#verdict", "cart is paused, and 103 messages wait");
        assertThat(browser.text("#entities")).contains("The oldest has been due for");

        actOnType("Resume", "is resumed");
        browser.awaitText("#verdict", "103 messages to cart are dead letters");
        browser.click("#failed-next");
        await().until(() -> browser.run("return document.querySelectorAll('#failed-messages li').length")
                        .asInt()
                == 3);
        assertSound("message-types", "#messages");
        browser.click("#failed-previous");
        browser.awaitText("#failed-messages li", "to cart:c0");

        ShopApplication.BROKEN.clear();
        actOnType("Retry failed", "gets its failed messages again");
        await().until(() ->
                operations.backlog().due() == 0 && operations.failed(1).isEmpty());
        ShopApplication.BROKEN.add("salt");
        supervisor.messages().to("cart", "c102", Cart.class).buy("salt", PAYMENT);
        await().until(() -> operations.backlog().deadLetters() == 1);
        actOnType("Discard failed", "is rid of");
        assertThat(operations.failed(1)).isEmpty();
        assertThat(supervisor.entity("cart", "c102", Cart.class).items()).containsExactly("soap");
    }

    @Test
    void theHeadlineNamesAFailingListenerAndAStuckEntity() throws IOException {
        MessageOperations operations = supervisor.operations().messages();
        ShopApplication.BROKEN.add("jam");
        supervisor.messages().to("cart", "slow", Cart.class).buy("patience", PAYMENT);
        try {
            shop.publishEvent(new ShopApplication.Sold("jam"));
            shop.publishEvent(new ShopApplication.Sold("jam"));
            open("");

            browser.awaitText("#health[data-tone=warn] #verdict", "2 events to invoice are failing");
            browser.awaitText("#listeners", "2 events wait (2 failing). The oldest has been due for");
            browser.awaitText("#failed-messages time", "In 12 h, at ");
            operations.pause("invoice");
            browser.awaitText("#failed-messages time", "but its type is paused");
            operations.resume("invoice");
            browser.awaitText("#findings", "cart:slow may be stuck.");
            assertThat(browser.text("#stuck:not([hidden])")).contains("cart:slow has been in one method", "on shop-1");
            assertSound("failing", "#stuck");

            operations.discardAll("invoice");
            browser.awaitText("#health[data-tone=warn] #verdict", "cart:slow may be stuck");
            browser.click("#stuck a");
            browser.awaitText("#child-name", "cart:slow");
        } finally {
            ShopApplication.PATIENCE.release();
        }
        browser.awaitText("#health[data-tone=good]", "run");
        assertThat(browser.text("#stuck:not([hidden])")).isEmpty();
    }

    @Test
    void theHeadlineNamesATypeThatRefusesItsMessages() throws ShopApplication.SoldOutException {
        supervisor.messages().to("cart", "picky", Cart.class).refuse();
        open("");

        browser.awaitText("#health[data-tone=warn] #verdict", "1 message to cart was refused");
        assertThat(supervisor.operations().messages().discardAll("cart")).isOne();
    }

    private static void actOnType(String action, String notice) {
        new ConsolePage(browser, "").act("#entities [aria-label='" + action + " messages to cart']");
        browser.awaitText("#notice", notice);
    }

    private static void act(String action, String receiver) throws IOException {
        browser.click("#failed-messages [aria-label^=" + action + "]");
        browser.awaitText("#confirm-title", action + ": Message");
        assertSound("confirm-" + action, "#confirm");
        assertThat(browser.text("#confirm-title")).contains(receiver);
        browser.click("#confirm-go");
        browser.awaitText("#notice", action.equals("Retry") ? "is retried" : "is discarded");
    }
}
