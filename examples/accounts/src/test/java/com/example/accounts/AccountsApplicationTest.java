package com.example.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.env.Environment;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.client.RestClient;

@DirtiesContext
@ExtendWith(OutputCaptureExtension.class)
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "accounts.passivate-after=1s",
            "spring.datasource.url=jdbc:h2:mem:accounts",
            "distributed-supervisor.cluster.port=22900"
        })
class AccountsApplicationTest {

    private final RestClient client;

    private final DistributedSupervisor supervisor;
    private final JdbcClient jdbc;

    AccountsApplicationTest(
            @LocalServerPort int port, @Autowired DistributedSupervisor supervisor, @Autowired JdbcClient jdbc) {
        this.supervisor = supervisor;
        this.jdbc = jdbc;
        client = RestClient.builder()
                .baseUrl("http://127.0.0.1:" + port + "/accounts/")
                .defaultStatusHandler(status -> true, (request, response) -> {})
                .build();
    }

    /** The output of the first test includes the start of the application. */
    @AfterEach
    void hasNoWarningAboutItsEntities(CapturedOutput output) {
        assertThat(output).doesNotContainPattern("WARN.* of the entity ");
    }

    private void open(String id, long amount) {
        client.put().uri("{id}", id).retrieve().toBodilessEntity();
        assertThat(post(id + "/deposits?amount=" + amount, "first")).startsWith("200");
    }

    private String post(String path, String key) {
        ResponseEntity<String> response = client.post()
                .uri(path)
                .header("Idempotency-Key", key)
                .retrieve()
                .toEntity(String.class);
        return response.getStatusCode().value() + " " + response.getBody();
    }

    private void awaitBalance(String id, long balance) {
        await().untilAsserted(
                        () -> assertThat(client.get().uri("{id}", id).retrieve().body(Account.Statement.class))
                                .isEqualTo(new Account.Statement(id, balance)));
        assertThat(bookingsOf(id).stream().mapToLong(Long::longValue).sum()).isEqualTo(balance);
    }

    /** The durable listener is a child too. */
    private List<String> awakeAccounts() {
        return supervisor.localChildren().keySet().stream()
                .filter(name -> name.startsWith("account:"))
                .toList();
    }

    private List<Long> bookingsOf(String id) {
        return jdbc.sql("select amount from booking where account = ? order by id")
                .param(id)
                .query(Long.class)
                .list();
    }

    @Test
    void theBonusCommandCallsAsAClient(@Autowired Environment node) {
        open("lucky", 1);

        try (var command = SpringApplication.run(
                AccountsApplication.class,
                "lucky",
                "--spring.profiles.active=bonus",
                "--spring.datasource.url=" + node.getProperty("spring.datasource.url"),
                "--distributed-supervisor.cluster.port=22900",
                "--distributed-supervisor.cluster.name=" + node.getProperty("distributed-supervisor.cluster.name"))) {
            assertThat(command.getBean(DistributedSupervisor.class).nodes())
                    .singleElement()
                    .matches(each -> !each.local());
        }
        awaitBalance("lucky", 501);
    }

    @Test
    void repeatedTransferIsBookedOnce() {
        open("ann", 100);
        open("petty cash", 5);
        for (int i = 0; i < 3; i++) {
            assertThat(post("ann/transfers?to=petty cash&amount=30", "rent")).isEqualTo("200 {\"balance\":70}");
        }
        awaitBalance("ann", 70);
        awaitBalance("petty cash", 35);
        assertThat(bookingsOf("ann")).containsExactly(0L, 100L, -30L);
        assertThat(bookingsOf("petty cash")).containsExactly(0L, 5L, 30L);
    }

    @Test
    void listIsSortedByBalanceAndWakesNoAccount() {
        open("middle", 2_000);
        open("rich", 3_000);
        client.put().uri("empty").retrieve().toBodilessEntity();
        await().atMost(Duration.ofMinutes(1)).until(() -> awakeAccounts().isEmpty());
        long incarnation = supervisor.whereis("account:rich").orElseThrow().incarnation();

        assertThat(client.get()
                        .uri(builder -> builder.replacePath("/accounts").build())
                        .retrieve()
                        .body(Bookings.Balance[].class))
                .startsWith(new Bookings.Balance("rich", 3_000), new Bookings.Balance("middle", 2_000))
                .endsWith(new Bookings.Balance("empty", 0));

        assertThat(awakeAccounts()).isEmpty();
        assertThat(supervisor.whereis("account:rich").orElseThrow().incarnation())
                .isEqualTo(incarnation);
    }

    @Test
    void keyIsTheSameWithAndWithoutQuotes() {
        open("eve", 100);
        open("shop", 1);
        for (String key : List.of("\"a\\\"b\"", "a\"b")) {
            assertThat(post("eve/deposits?amount=5", key)).isEqualTo("200 {\"balance\":105}");
        }
        for (String key : List.of("7", "\"7\"")) {
            assertThat(post("eve/transfers?to=shop&amount=30", key)).isEqualTo("200 {\"balance\":75}");
        }
        assertThat(post("eve/transfers?to=shop&amount=30", "\"\"")).startsWith("400");
        awaitBalance("eve", 75);
    }

    @Test
    void refusedRequestsHaveTheirStatusAndBookNothing() {
        open("bob", 10);
        assertThat(post("bob/transfers?to=nobody&amount=1", "a")).startsWith("404");
        assertThat(post("bob/transfers?to=bob&amount=11", "b"))
                .startsWith("402")
                .contains("too little money");
        assertThat(post("bob/transfers?to=bob&amount=-1", "c")).startsWith("400");
        assertThat(post("bob/deposits?amount=11", "first")).startsWith("422");
        awaitBalance("bob", 10);
    }

    @Test
    void receiverIsNotifiedAndNoEventIsLeft(CapturedOutput output) {
        open("tom", 10);
        open("kiosk", 1);

        assertThat(post("tom/transfers?to=kiosk&amount=5", "a")).startsWith("200");

        await().untilAsserted(() -> assertThat(output).containsOnlyOnce("To kiosk: tom has sent you 5 cents"));
        await().until(() -> supervisor.operations().messages().backlog().due() == 0);
    }
}
