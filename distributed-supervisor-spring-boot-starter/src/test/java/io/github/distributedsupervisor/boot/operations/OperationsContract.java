package io.github.distributedsupervisor.boot.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.operations.Club.Member;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Operations give whole answers. Each database must pass this. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class OperationsContract {

    private static final Queue<Observation.Context> SPANS = new ConcurrentLinkedQueue<>();

    private final HttpClient client = HttpClient.newHttpClient();
    private SupervisorCluster club;
    private DistributedSupervisor supervisor;
    private SupervisorOperations operations;
    private MessageOperations messages;
    private JdbcTemplate jdbc;
    private String id = "";
    private String name = "";

    @Configuration(proxyBeanMethods = false)
    @Import(Club.class)
    static class ObservedClub {

        @Bean
        ObservationRegistry observations() {
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(new ObservationHandler<>() {
                @Override
                public boolean supportsContext(Observation.Context context) {
                    return true;
                }

                @Override
                public void onStop(Observation.Context context) {
                    SPANS.add(context);
                }
            });
            return registry;
        }
    }

    /** The properties of the data source. */
    abstract List<String> database();

    /** How many entities are listed under traffic. */
    int crowd() {
        return 120;
    }

    @BeforeAll
    void start() {
        List<String> properties = new ArrayList<>(database());
        properties.addAll(List.of(
                "supervisor-test.database=application",
                "server.port=0",
                "management.endpoints.web.exposure.include=supervisor",
                "management.endpoint.supervisor.access=unrestricted",
                "distributed-supervisor.console.enabled=true",
                "distributed-supervisor.cluster.name=club-" + UUID.randomUUID(),
                "distributed-supervisor.sweep-interval=200ms",
                "distributed-supervisor.call-timeout=60s"));
        club = SupervisorCluster.builder()
                .nodes(2)
                .classes(ObservedClub.class)
                .properties(properties.toArray(String[]::new))
                .start();
        supervisor = club.supervisor();
        operations = supervisor.operations();
        messages = operations.messages();
        jdbc = club.node(0).applicationContext().getBean(JdbcTemplate.class);
    }

    @AfterAll
    void stop() {
        club.close();
    }

    @BeforeEach
    void newMember() {
        id = UUID.randomUUID() + "/17";
        name = "member:" + id;
    }

    @AfterEach
    void mend() {
        Club.beforeMail = any -> {};
        Club.BROKEN_STARTS.clear();
        Stream.of("mail", "records", "member").forEach(messages::resume);
        SPANS.clear();
    }

    private Member member(String of) {
        return supervisor.entity(Member.class, of);
    }

    /** Starts an entity that falls asleep at once after each call. */
    private void drowsy(String of) {
        supervisor.startChild(
                ChildSpec.of("member").name(EntityName.of("member", of)).passivateAfter(Duration.ofMillis(20)));
    }

    private List<String> pages(ChildQuery query) {
        List<String> names = new ArrayList<>();
        String after = null;
        do {
            ChildPage page = operations.children(query.after(after));
            assertThat(page.unreachable()).isEmpty();
            page.items().forEach(child -> names.add(child.name()));
            after = page.after();
        } while (after != null);
        return names;
    }

    private HttpResponse<String> http(String method, String path, String body) {
        String port = club.node(0).applicationContext().getEnvironment().getRequiredProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    private JsonNode get(String path) {
        HttpResponse<String> response = http("GET", path, "");
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private List<String> pagesOfEndpoint(String query) {
        List<String> names = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = get("/actuator/supervisor?" + query + (after.isEmpty() ? "" : "&after=" + encoded(after)));
            page.findValue("items").forEach(child -> names.add(child.get("name").asString()));
            JsonNode next = page.findValue("after");
            after = next == null || next.isNull() ? "" : next.asString();
        } while (!after.isEmpty());
        return names;
    }

    // ---- pages

    @Test
    @Tag("slow")
    void pagesHaveEachEntityOnceWhileEntitiesWakeAndSleep() {
        List<String> ids = IntStream.range(0, crowd())
                .mapToObj(number -> id + "/" + number)
                .toList();
        ids.parallelStream().forEach(this::drowsy);
        List<String> names = ids.stream().map("member:"::concat).toList();
        int limit = crowd() / 5;
        AtomicBoolean busy = new AtomicBoolean(true);
        CompletableFuture<Void> traffic = CompletableFuture.runAsync(
                () -> {
                    for (int call = 0; busy.get(); call++) {
                        member(ids.get(call * 7 % ids.size())).read();
                    }
                },
                task -> new Thread(task).start());
        try {
            for (ChildQuery query : List.of(
                    ChildQuery.ALL,
                    ChildQuery.ALL.type("member"),
                    ChildQuery.ALL.prefix(name),
                    ChildQuery.ALL.contains(id),
                    ChildQuery.ALL.contains(id.toUpperCase(Locale.ROOT)))) {
                assertThat(pages(query.limit(limit)))
                        .filteredOn(each -> each.startsWith(name))
                        .containsExactlyInAnyOrderElementsOf(names);
            }
            for (String sort : List.of("name", "-name", "status", "-node")) {
                assertThat(pagesOfEndpoint("sort=" + sort + "&limit=" + limit + "&prefix=" + encoded(name)))
                        .containsExactlyInAnyOrderElementsOf(names);
            }
        } finally {
            busy.set(false);
            traffic.join();
        }
    }

    /** The row of an entity that has just woken says so before any node lists the entity. */
    @Test
    void aPageHasAnEntityThatIsNeitherAsleepNorOnANode() {
        drowsy(id);
        await().until(() -> !supervisor.localChildren().containsKey(EntityName.stored(name))
                && jdbc.update(
                                "update supervised_child set phase = 'STARTING' where child_name = ? and phase = 'PASSIVE'",
                                EntityName.stored(name))
                        == 1);

        assertThat(pages(ChildQuery.ALL.prefix(name))).containsExactly(name);
    }

    // ---- names

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a/b",
                "50%",
                "%2F",
                "a b",
                "a:b/",
                "Müller",
                "~ann",
                "o'x\"<b>{}$1\\",
                "Длинный номер подписки клиента из далёкого города"
            })
    void operationsTakeAndShowTheIdAsItWasWritten(String part) {
        String group = id.substring(0, 8);
        String of = group + part;
        String written = "member:" + of;
        member(of).remindIn(Duration.ofHours(1));
        member(group + "a-b").read();
        member(group + "2F").read();

        for (ChildQuery query : List.of(
                ChildQuery.ALL.prefix(written),
                ChildQuery.ALL
                        .prefix(written.substring(0, written.length() - 1))
                        .contains(part),
                ChildQuery.ALL.prefix(EntityName.of("member", of)),
                ChildQuery.ALL.contains(of))) {
            assertThat(operations.children(query).items())
                    .extracting(ChildInfo::name)
                    .containsExactly(written);
            assertThat(operations.children(query).total()).isEqualTo(1);
        }
        assertThat(pages(ChildQuery.ALL.prefix("member:" + group).limit(1))).hasSize(3);
        assertThat(pages(ChildQuery.ALL.prefix("member:" + group).contains("2F").limit(1)))
                .allMatch(each -> each.contains("2F") || each.contains("2f"))
                .contains("member:" + group + "2F");
        for (String form : List.of(written, EntityName.of("member", of))) {
            assertThat(operations.child(form).orElseThrow().info().name()).isEqualTo(written);
            assertThat(operations.explain(form).orElseThrow().name()).isEqualTo(written);
            assertThat(operations.state(form).orElseThrow().child()).isEqualTo(written);
            assertThat(List.of(
                            operations.pauseSchedules(form), operations.resumeSchedules(form), operations.unpin(form)))
                    .containsOnly(true);
            assertThat(supervisor.whereis(form)).isPresent();
            assertThat(supervisor.releaseFromQuarantine(form)).isFalse();
            assertThat(supervisor.ref(form).as(Member.class).nameInLogs()).isEqualTo(written);
        }
        assertThat(operations.runNow(written, "dues")).isTrue();
        assertThat(operations.restart(written)).isTrue();
        assertThat(get("/actuator/supervisor/member?id=" + encoded(of))
                        .findValue("name")
                        .asString())
                .isEqualTo(written);
        assertThat(get("/supervisor/data/child?name=" + encoded(written))
                        .findValue("name")
                        .asString())
                .isEqualTo(written);
        assertThat(spansOf(written)).isNotEmpty();

        assertThat(operations.purge(written)).isTrue();

        assertThat(pages(ChildQuery.ALL.prefix("member:" + group))).hasSize(2).doesNotContain(written);
    }

    private static Stream<Observation.Context> spansOf(String child) {
        return SPANS.stream()
                .filter(span -> span.getHighCardinalityKeyValues().stream()
                        .anyMatch(each -> each.getValue().equals(child)));
    }

    @Test
    void theEndpointChangesAnEntityWithASlashInItsId() {
        member(id).note("kept");
        String path = "/actuator/supervisor/member?id=" + encoded(id);

        assertThat(http("POST", path, "{\"action\":\"restart\"}").body()).contains(name);
        assertThat(get("/actuator/supervisor/explain/member?id=" + encoded(id)).toString())
                .contains(name);
        assertThat(http("DELETE", path, "").statusCode()).isEqualTo(200);
        assertThat(http("DELETE", path, "").statusCode()).isEqualTo(404);
        assertThat(http("GET", "/actuator/supervisor/member?id=", "").statusCode())
                .isEqualTo(400);
    }

    @Test
    void anIdThatLooksEscapedIsNeverTakenForTheOtherOne() {
        String lookalike = id.replace("/", "~2F");
        String ambiguous = "member:" + lookalike;
        String exact = EntityName.of("member", lookalike);
        member(id).note("slash");
        member(lookalike).note("tilde");

        assertThatThrownBy(() -> operations.purge(ambiguous))
                .isInstanceOf(InvalidNameException.class)
                .hasMessageContainingAll(name, exact);
        assertThatThrownBy(() -> operations.state(ambiguous)).isInstanceOf(InvalidNameException.class);
        assertThatThrownBy(() -> supervisor.terminateChild(ambiguous)).isInstanceOf(InvalidNameException.class);
        assertThatThrownBy(() -> pages(ChildQuery.ALL.prefix(ambiguous))).isInstanceOf(InvalidNameException.class);
        assertThat(http("GET", "/actuator/supervisor/" + ambiguous, "").statusCode())
                .isEqualTo(400);
        assertThat(pages(ChildQuery.ALL.contains(id.substring(0, 36)))).containsExactlyInAnyOrder(name, exact);

        assertThat(operations.purge(name)).isTrue();
        assertThat(member(lookalike).read().note()).isEqualTo("tilde");
        assertThat(operations.purge(exact)).isTrue();
    }

    @Test
    void aPurgeOfAnEndedEntityWhoseIdLooksEscapedLeavesTheOtherOne() {
        String lookalike = id.replace("/", "~2F");
        String exact = EntityName.of("member", lookalike);
        member(id).note("slash");
        member(lookalike).note("tilde");
        supervisor.terminateChild(exact);

        assertThatThrownBy(() -> operations.purge("member:" + lookalike)).isInstanceOf(InvalidNameException.class);

        assertThat(member(id).read().note()).isEqualTo("slash");
        assertThat(operations.purge(exact)).isTrue();
        assertThat(operations.purge(EntityName.of("member", id))).isTrue();
    }

    // ---- purging

    private long rowsOfMail() {
        return messages.backlogByType().stream()
                .filter(type -> type.type().equals("mail"))
                .mapToLong(type -> type.backlog().due()
                        + type.backlog().deadLetters()
                        + type.backlog().delayed())
                .sum();
    }

    @Test
    void aPurgeDeletesTheWaitingAndFailedEventsOfItsEntityOnly() {
        String other = id + "0";
        Club.BOUNCING.add(id + "bounced");
        member(id).welcome(id + "bounced");
        await().until(() -> !messages.failed("mail", null, 1).messages().isEmpty());
        messages.pause("mail");
        member(id).welcome(id);
        member(other).welcome(EntityName.stored(name));
        club.node(1).applicationContext().publishEvent(new Club.Welcome(other));

        assertThat(club.supervisor(1).operations().purge(name)).isTrue();

        assertThat(messages.failed("mail", null, 1).messages()).isEmpty();
        messages.resume("mail");
        await().until(() -> rowsOfMail() == 0);
        assertThat(Club.MAILS).contains(other, EntityName.stored(name)).doesNotContain(id);
    }

    @Test
    void aPurgeEndsOnlyAfterTheAttemptThatIsRunning() {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
        Club.beforeMail = any -> {
            begun.complete(true);
            mayEnd.join();
        };
        member(id).welcome(id);
        member(id).welcome(id + "next");
        await().until(begun::isDone);

        CompletableFuture<Boolean> purge = CompletableFuture.supplyAsync(() -> operations.purge(name));
        try {
            await().until(() -> rowsOfMail() == 0 && supervisor.whereis(name).isEmpty());
            await().during(Duration.ofMillis(500)).until(() -> !purge.isDone());
        } finally {
            mayEnd.complete(true);
        }

        assertThat(purge.join()).isTrue();
        member(id + "0").welcome(id + "0");
        await().until(() -> Club.MAILS.contains(id + "0"));
        assertThat(Club.MAILS).contains(id).doesNotContain(id + "next");
    }

    @Test
    void aListenerCanPurgeThePublisherOfItsEvent() {
        Club.beforeMail = any -> operations.purge(name);

        member(id).welcome(id);

        await().until(() -> Club.MAILS.contains(id) && rowsOfMail() == 0);
        assertThat(supervisor.whereis(name)).isEmpty();
    }

    @Test
    void aListenerThatPurgesLetsTheOtherListenersHaveTheSameEvent() {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        Club.onDeparture = any -> {
            begun.complete(true);
            operations.purge(name);
        };
        messages.pause("mail");
        messages.pause("records");
        member(id).welcome(id);
        member(id).leave();
        await().until(begun::isDone);
        await().during(Duration.ofMillis(300)).until(() -> !Club.ARCHIVED.contains(id));

        messages.resume("records");

        await().until(() -> Club.ARCHIVED.contains(id));
        await().until(() -> supervisor.whereis(name).isEmpty() && rowsOfMail() == 0);
        assertThat(Club.MAILS).doesNotContain(id);
    }

    @Test
    void aPurgeEndsAChildThatKeepsSendingAndThenWaitsForItsLastMessages() {
        messages.pause("member");
        member(id).tell(id + "1", Duration.ZERO);
        CompletableFuture<Boolean> purge = CompletableFuture.supplyAsync(() -> operations.purge(name));
        await().during(Duration.ofMillis(500)).until(() -> !purge.isDone());

        // a sender that is faster than its receiver always has a message waiting
        member(id).tell(id + "2", Duration.ZERO);
        messages.discard(idOfMessageTo(EntityName.of("member", id + "1")));

        await().until(() -> supervisor.whereis(name).isEmpty());
        assertThat(purge).isNotDone();
        messages.resume("member");
        assertThat(purge.join()).isTrue();
        assertThat(member(id + "2").read().note()).isEqualTo("told");
    }

    @Test
    void aPurgeWaitsForAMessageThatIsDueAndNamesADelayedOne() {
        member(id).note("kept");
        member(id).tell(id + "1", Duration.ofDays(1));
        long delayed = idOfMessageTo(EntityName.of("member", id + "1"));

        assertThatThrownBy(() -> operations.purge(name))
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContainingAll(delayed + " to '" + name + "1'", "discard(id)");
        assertThat(member(id).read().note()).isEqualTo("kept");

        assertThat(messages.discard(delayed)).isTrue();
        member(id).tell(id + "2", Duration.ZERO);
        assertThat(operations.purge(name)).isTrue();
        assertThat(member(id + "2").read().note()).isEqualTo("told");
    }

    private long idOfMessageTo(String receiver) {
        return Objects.requireNonNull(
                jdbc.queryForObject("select max(id) from supervised_message where receiver = ?", Long.class, receiver));
    }

    @Test
    void aPurgeNamesAnEventThatWasSavedWithoutItsPublisher() throws IOException {
        Club.BOUNCING.add(id);
        member(id).welcome(id);
        await().until(() -> !messages.failed("mail", null, 1).messages().isEmpty());
        long event = idOfMessageTo("mail:events");
        forgetPublisher(event);

        assertThatThrownBy(() -> operations.purge(name))
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContainingAll("earlier release", event + " to 'mail:events'");
        assertThat(supervisor.whereis(name)).isPresent();

        assertThat(messages.discard(event)).isTrue();
        assertThat(operations.purge(name)).isTrue();
    }

    /** A receiver does not get the publisher, so this writes the row of release 0.6.0. */
    private void forgetPublisher(long event) throws IOException {
        byte[] content =
                jdbc.queryForObject("select content from supervised_message where id = ?", byte[].class, event);
        byte[] old = MessageContent.of(Objects.requireNonNull(content)).toBytes();
        jdbc.update("update supervised_message set content = ? where id = ?", old, event);
    }

    @Test
    void aPurgeWaitsUntilAnEventWithoutItsPublisherIsDelivered() throws IOException {
        messages.pause("mail");
        member(id).welcome(id);
        forgetPublisher(idOfMessageTo("mail:events"));

        CompletableFuture<Boolean> purge = CompletableFuture.supplyAsync(() -> operations.purge(name));
        await().during(Duration.ofMillis(300))
                .until(() -> supervisor.whereis(name).isPresent());
        messages.resume("mail");

        assertThat(purge.join()).isTrue();
        assertThat(Club.MAILS).contains(id);
    }

    // ---- failures

    private double ageOfMembers() {
        return club.nodes().stream()
                .map(node -> node.applicationContext().getBean(MeterRegistry.class))
                .mapToDouble(meters -> meters.get("distributed.supervisor.messages.age")
                        .tag("child.type", "member")
                        .gauge()
                        .value())
                .max()
                .orElseThrow();
    }

    @Test
    void aFailingReminderIsReportedLikeAFailingMessage(CapturedOutput log) {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel(ChildHost.class.getName(), LogLevel.WARN);
        Club.BROKEN_REMINDERS.add(id);
        member(id).remindIn(Duration.ZERO);

        await().until(() -> ageOfMembers() > 1);
        await().untilAsserted(() -> assertThat(operations.history(name)).anySatisfy(event -> {
            assertThat(event.kind()).isEqualTo(HistoryEvent.Kind.RAN);
            assertThat(event.child()).isEqualTo(name);
            assertThat(event.failure()).contains("the bank is down");
        }));
        assertThat(club.nodes().stream().map(node -> node.applicationContext().getBean(MeterRegistry.class)))
                .anyMatch(meters -> meters.find("distributed.supervisor.child.runs")
                                .tag("outcome", "failed")
                                .timer()
                        != null);
        assertThat(spansOf(name)).anySatisfy(span -> {
            assertThat(span.getContextualName()).isEqualTo("process onSchedule");
            assertThat(span.getError()).hasMessage("the bank is down");
        });
        assertThat(log).contains("'" + name + "'").doesNotContain(EntityName.stored(name));

        Club.BROKEN_REMINDERS.clear();
        await().until(() -> member(id).read().reminders() == 1 && ageOfMembers() == 0);
    }

    @Test
    void messagesToEntitiesThatCannotStartAreListedAsFailed() {
        List<String> ids = IntStream.range(0, crowd() > 1_000 ? 100 : 12)
                .mapToObj(number -> id + "/" + number)
                .toList();
        List<String> existing = ids.subList(2, ids.size());
        existing.forEach(this::drowsy);
        await().until(() ->
                pages(ChildQuery.ALL.prefix(name).status(ChildStatus.PASSIVE)).size() == existing.size());
        Club.BROKEN_STARTS.addAll(ids);

        ids.forEach(each -> supervisor.messages().to(Member.class, each).note("late"));

        await().untilAsserted(() -> assertThat(
                        messages.failed("member", null, 1_000).messages())
                .allSatisfy(message -> {
                    assertThat(message.status()).isEqualTo(FailedMessage.Status.RETRYING);
                    assertThat(message.attempts()).isZero();
                    assertThat(message.cause()).contains("the registry is down");
                })
                .extracting(FailedMessage::receiver)
                .containsExactlyInAnyOrderElementsOf(
                        ids.stream().map("member:"::concat).toList()));
        Club.BROKEN_STARTS.clear();
        await().until(() -> messages.backlog().due() == 0);
        assertThat(ids).allMatch(each -> member(each).read().note().equals("late"));
    }

    @Test
    @Tag("slow")
    void aMessageToAnEntityWithAnUnreadableStateIsListedAndKeepsItsPlace() {
        drowsy(id);
        member(id).note("first");
        await().until(() -> replaceInSleepingRow("Club$State", "Club$Later"));

        supervisor.messages().to(Member.class, id).note("second");

        await().untilAsserted(
                        () -> assertThat(messages.failed("member", null, 1).messages())
                                .extracting(FailedMessage::status)
                                .containsExactly(FailedMessage.Status.RETRYING));
        assertThatThrownBy(member(id)::read).isInstanceOf(ChildUnavailableException.class);
        assertThat(messages.failed("member", null, 1).messages())
                .extracting(FailedMessage::status)
                .containsExactly(FailedMessage.Status.RETRYING);
        assertThat(operations.purge(name)).isTrue();
    }

    private boolean replaceInSleepingRow(String text, String replacement) {
        String where = " where child_name = ? and phase = 'PASSIVE'";
        String stored = EntityName.stored(name);
        return jdbc.queryForList("select content from supervised_child" + where, byte[].class, stored).stream()
                .map(content -> new String(content, StandardCharsets.ISO_8859_1))
                .filter(content -> content.contains(text))
                .map(content -> content.replace(text, replacement).getBytes(StandardCharsets.ISO_8859_1))
                .anyMatch(content ->
                        jdbc.update("update supervised_child set content = ?" + where, content, stored) == 1);
    }
}
