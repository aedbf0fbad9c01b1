package io.github.distributedsupervisor.boot.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.web.Rooms.Room;
import io.github.distributedsupervisor.operations.OpenStreams;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** What a browser gets from Spring MVC and WebFlux, and what the server logs meanwhile. */
@ExtendWith(OutputCaptureExtension.class)
@ParameterizedClass
@ValueSource(strings = {"servlet", "reactive"})
class EventsOverHttpTest {

    /** When a client disconnects, WebFlux and Tomcat now and then both complete its request, whatever the stream is. */
    private static final String COMPLETED_TWICE = "(?m)^.*CoyoteAdapter.*\\R+.*Calling \\[asyncComplete\\(\\)]"
            + ".*\\[COMPLETING]\\R(.*\\R){4}.*AsyncContextImpl.setErrorState";

    private static ConfigurableApplicationContext server;

    @Parameter
    String web;

    private final DistributedSupervisor supervisor = server.getBean(DistributedSupervisor.class);
    private final String id = UUID.randomUUID().toString();
    private final Room room = supervisor.entity("room", id, Room.class);
    private CapturedOutput output;
    private int earlierOutput;

    @BeforeParameterizedClassInvocation
    static void start(String web) {
        server = new SpringApplicationBuilder(Rooms.class)
                .properties(
                        "spring.main.web-application-type=" + web,
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(),
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)),
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID())
                .run();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        server.close();
    }

    @BeforeEach
    void listen(CapturedOutput captured) {
        output = captured;
        earlierOutput = output.length();
    }

    /** The warnings and errors of the server, Spring's web packages, Reactor and the helper. */
    private Stream<String> complaints() {
        return output.getAll()
                .substring(earlierOutput)
                .replaceAll(COMPLETED_TWICE, "")
                .lines()
                .filter(line -> line.matches(".* (WARN|ERROR) .* (o\\.[as]\\.|r\\.|reactor|\\S*StreamEnds).*"));
    }

    private List<Response> browsers(int count, String route) {
        List<Response> browsers = Stream.generate(() -> new Response(server, route + id))
                .limit(count)
                .toList();
        await().until(() -> supervisor.operations().localStreams().served() == count);
        return browsers;
    }

    @Test
    void restartOfARoomWithoutLinesEndsItsResponsesQuietly() {
        List<Response> browsers = browsers(20, "/rooms/");

        supervisor.operations().restart("room:" + id);

        assertThat(browsers)
                .allSatisfy(browser -> assertThat(browser.awaitEnd())
                        .contains(":open\n", "retry:1000\n")
                        .endsWith(":reconnect\n\n")
                        .doesNotContain("data:"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void browserContinuesAfterItsLastEvent() {
        List.of("first", "second", "complete").forEach(room::say);

        assertThat(new Response(server, "/rooms/" + id, "Last-Event-ID", "1").awaitEnd())
                .contains("id:2\ndata:{\"id\":2,\"text\":\"second\"}\n\n")
                .doesNotContain("first")
                .endsWith("event:end\ndata:completed\n\n");
    }

    @Test
    void closedBrowsersReleaseTheirStreams() {
        List<Response> browsers = browsers(50, "/rooms/");
        browsers.forEach(browser -> browser.awaitText(":alive"));

        browsers.forEach(Response::closeConnection);

        await().until(() -> supervisor.operations().localStreams().equals(OpenStreams.NONE));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void refusalKeepsItsStatus() {
        room.say("first");

        // a refusal that a busy machine has delayed ends the response, and the browser's next request gets the status
        await().until(() -> new Response(server, "/rooms/" + "x".repeat(200)).status() == 400);
        await().until(() -> new Response(server, "/rooms/" + id, "Last-Event-ID", "-1").status() == 403);
        await().until(() -> new Response(server, "/existing/nobody").status() == 404);
    }

    @Test
    void pageLearnsThatItsRoomWasTerminated() {
        room.say("first");
        Response browser = new Response(server, "/existing/" + id).awaitText("first");

        supervisor.terminateChild("room:" + id);

        assertThat(browser.awaitEnd()).endsWith("event:end\ndata:terminated\n\n");
        assertThat(complaints()).isEmpty();
        await().until(() -> new Response(server, "/existing/" + id).status() == 404);
    }

    @Test
    void failureOfTheSourceReachesThePageAndItsCauseTheLog() {
        room.say("first");
        Response browser = new Response(server, "/rooms/" + id).awaitText("first");

        room.say("fail");

        assertThat(browser.awaitEnd()).endsWith("event:end\ndata:failed\n\n").doesNotContain("secret");
        assertThat(complaints()).hasSize(1);
        assertThat(output).contains(id + "' answered with java.lang.IllegalStateException: secret forged");
    }

    @Test
    void eventsWithoutTheHelperEndQuietlyOnceTheyHaveBegun() {
        room.say("first");
        List<Response> browsers = browsers(20, "/plain/");
        browsers.forEach(browser -> browser.awaitText("first"));

        supervisor.operations().restart("room:" + id);

        browsers.forEach(Response::awaitBreak);
        assertThat(complaints()).isEmpty();
        browsers.forEach(Response::awaitEnd);
    }

    @Test
    void partOfAnotherKindOfResponseDoesNotLookComplete() {
        room.say("first");
        Response client = new Response(server, "/plain/" + id, "Accept", "application/x-ndjson").awaitText("first");

        supervisor.operations().restart("room:" + id);

        assertThat(client.awaitBreak()).isTrue();
    }
}
