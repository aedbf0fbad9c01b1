package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.operations.ChildCounts;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.StateNode;
import io.github.distributedsupervisor.operations.StuckChild;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.operations.SupervisorOverview;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

/** The console answers the requests of a browser. The supervisor is a mock. */
class ConsoleTest {

    private static final Path FILES = Path.of("src/main/resources/io/github/distributedsupervisor/boot/console");
    private static final String STATE = "/supervisor/data/state?name=room-1";
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    private final DistributedSupervisor supervisor = mock(DistributedSupervisor.class);
    private final SupervisorOperations operations = mock(SupervisorOperations.class);

    private @Nullable StateViews states;

    @BeforeEach
    void oneChildThatFailed() {
        SupervisorNode node = new SupervisorNode("id-a", "a", "127.0.0.1:5701", true, false, "1.2");
        ChildInfo child = new ChildInfo(
                "room-1",
                "room",
                ChildStatus.RUNNING,
                node,
                7,
                1,
                Restart.PERMANENT,
                null,
                List.of(new ChildFailure(Instant.EPOCH, 6, "java.lang.IllegalStateException", MARKUP, "at " + MARKUP)));
        ChildCounts counts = new ChildCounts(Map.of("room", Map.of(ChildStatus.RUNNING, 1L)));
        when(supervisor.name()).thenReturn("rooms");
        when(supervisor.operations()).thenReturn(operations);
        when(supervisor.nodes()).thenReturn(List.of(node));
        when(operations.overview())
                .thenReturn(new SupervisorOverview(Map.of(node, 1L), Map.of(node, 0.25), counts, List.of()));
        when(operations.children(any())).thenReturn(new ChildPage(List.of(child), null, 1, List.of()));
        when(operations.local())
                .thenReturn(new NodeReport(
                        node,
                        false,
                        new NodeReport.Lease(true, 1, 1),
                        counts,
                        Map.of(),
                        Set.of("room"),
                        NodeReport.Store.IN_STEP));
        when(operations.child("room-1"))
                .thenReturn(Optional.of(
                        new ChildReport(child, 1, RestartIntensity.DEFAULT, false, null, null, List.of(), false)));
    }

    private MockMvcTester console(Access access, String... hosts) {
        Supervisors supervisors = new Supervisors(List.of(supervisor));
        SupervisorEndpoint endpoint = new SupervisorEndpoint(supervisors, new WebRequests(List.of(hosts)), event -> {});
        return MockMvcTester.create(MockMvcBuilders.routerFunctions(new ConsoleOnServlets()
                        .supervisorConsoleRoutes(new Console(supervisors, endpoint, access, states)))
                .build());
    }

    @Test
    void pageLoadsNothingFromOtherSites() {
        assertThat(console(Access.READ_ONLY).get().uri("/supervisor/"))
                .hasStatusOk()
                .hasContentTypeCompatibleWith("text/html")
                .headers()
                .hasValue("X-Content-Type-Options", "nosniff")
                .hasHeaderSatisfying(
                        "Content-Security-Policy",
                        policy -> assertThat(policy)
                                .singleElement()
                                .asString()
                                .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
                                .doesNotContain("unsafe", "http"));
    }

    static Stream<String> files() throws IOException {
        try (Stream<Path> files = Files.list(FILES)) {
            return files.map(file -> file.getFileName().toString()).toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void servesEachFileOnceUntilItChanges(String file) {
        MockMvcTester console = console(Access.READ_ONLY);
        String path = "/supervisor/" + (file.equals("index.html") ? "" : file);
        var first = console.get().uri(path).exchange();
        assertThat(first).hasStatusOk();

        assertThat(console.get()
                        .uri(path)
                        .header("If-None-Match", first.getResponse().getHeader("ETag")))
                .hasStatus(304);
    }

    @Test
    void allFilesTogetherAreSmall() throws IOException {
        assertThat(files().mapToLong(ConsoleTest::size).sum()).isLessThan(115_000);
    }

    private static long size(String file) {
        try {
            return Files.size(FILES.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A proxy may remove the first part of the path, so only the browser knows the whole path. */
    @Test
    void redirectIsRelativeAndKeepsQuery() {
        assertThat(console(Access.READ_ONLY).get().uri("/supervisor?child=room-1"))
                .hasStatus(302)
                .headers()
                .hasValue("Location", "supervisor/?child=room-1");
    }

    @Test
    void answersWhatTheEndpointAnswers() {
        MockMvcTester console = console(Access.READ_ONLY);

        assertThat(console.get().uri("/supervisor/data/children?sort=-restarts&status=running"))
                .hasStatusOk()
                .bodyJson()
                .hasPathSatisfying("$.items[0].name", name -> name.assertThat().isEqualTo("room-1"))
                .hasPathSatisfying("$.lease.held", held -> held.assertThat().isEqualTo(true))
                .hasPathSatisfying("$.sort", sort -> sort.assertThat().isEqualTo("-restarts"));
        assertThat(console.get().uri("/supervisor/data/child?name=room-1"))
                .hasContentTypeCompatibleWith("application/json")
                .bodyJson()
                .hasPathSatisfying(
                        "$.failures[0].message", text -> text.assertThat().isEqualTo(MARKUP));
        SupervisorNode node = supervisor.nodes().get(0);
        when(operations.stuckChildren()).thenReturn(List.of(new StuckChild("room-1", node, Duration.ofSeconds(31))));
        assertThat(console.get().uri("/supervisor/data/stuck"))
                .bodyJson()
                .isLenientlyEqualTo("[{\"name\":\"room-1\",\"busyMillis\":31000}]");
        assertThat(console.get().uri("/supervisor/data/about"))
                .bodyJson()
                .isLenientlyEqualTo("{\"supervisors\":[\"rooms\"],\"actions\":false,\"csrf\":null}");
    }

    @ParameterizedTest
    @CsvSource({
        "children?status=dancing, 400",
        "children?limit=0, 400",
        "children?limit=x, 400",
        "children?sort=mood, 400",
        "child, 400",
        "child?name=nobody, 404",
        "children?supervisor=other, 404",
    })
    void invalidQuestionsAreExplained(String question, int status) {
        assertThat(console(Access.READ_ONLY).get().uri("/supervisor/data/" + question))
                .hasStatus(status)
                .bodyJson()
                .hasPath("$.problem");
    }

    @Test
    void changesNothingUnlessAccessIsUnrestricted() {
        assertThat(console(Access.READ_ONLY)
                        .post()
                        .uri("/supervisor/data/child?name=room-1&action=terminate")
                        .header(Console.MARK, "1"))
                .hasStatus(403);
        assertThat(console(Access.NONE).get().uri("/supervisor/data/children")).hasStatus(403);
        verify(supervisor, never()).terminateChild(anyString());
    }

    @ParameterizedTest
    @CsvSource({
        "X-Other, 1",
        "Origin, https://evil.example",
        "Origin, null",
        "Sec-Fetch-Site, cross-site",
        "Sec-Fetch-Site, same-site",
        "Host, evil.example",
    })
    void refusesActionsFromOtherSites(String header, String value) {
        var request = console(Access.UNRESTRICTED, "localhost")
                .post()
                .uri("/supervisor/data/child?name=room-1&action=terminate")
                .header("Host", header.equals("Host") ? value : "localhost:8080");
        if (!header.equals("X-Other")) {
            request = request.header(Console.MARK, "1");
        }
        if (!header.equals("Host")) {
            request = request.header(header, value);
        }

        assertThat(request).hasStatus(403).bodyJson().hasPath("$.problem");
        verify(supervisor, never()).terminateChild(anyString());
    }

    @ParameterizedTest
    @CsvSource({"Sec-Fetch-Site, cross-site", "Origin, https://evil.example", "Host, evil.example"})
    void tellsOtherSitesNothing(String header, String value) {
        var request = console(Access.READ_ONLY, "localhost").get().uri("/supervisor/data/child?name=room-1");
        request = header.equals("Host")
                ? request.header(header, value)
                : request.header("Host", "localhost:8080").header(header, value);

        assertThat(request).hasStatus(403).bodyText().doesNotContain("room-1");
    }

    @Test
    void actsForItsOwnPage() {
        when(supervisor.terminateChild("room-1")).thenReturn(true);
        when(operations.restart("room-1")).thenReturn(true);
        MockMvcTester console = console(Access.UNRESTRICTED, "localhost");

        for (String action : List.of(
                "child?name=room-1&action=restart", "child?name=room-1&action=terminate", "node?name=a&action=drain")) {
            assertThat(console.post()
                            .uri("/supervisor/data/" + action)
                            .header("Host", "localhost:8080")
                            .header("Origin", "http://localhost:8080")
                            .header("Sec-Fetch-Site", "same-origin")
                            .header(Console.MARK, "1"))
                    .as(action)
                    .hasStatusOk();
        }
        verify(supervisor).terminateChild("room-1");
        verify(operations).drain(any());
    }

    private void hasState() {
        StateNode tree = new StateNode("", StateNode.Kind.VALUE, "String", MARKUP, List.of(), 0);
        when(operations.state("room-1"))
                .thenReturn(Optional.of(
                        new SavedState("room-1", ChildStatus.PASSIVE, "v", 1, "the whole value", tree, null)));
    }

    @Test
    void showsOnlyTheTreeOfAStateAndAuditsThat() {
        List<Object> events = new ArrayList<>();
        states = new StateViews(events::add);
        hasState();
        when(operations.state("late")).thenThrow(new ChildUnavailableException("the database is down"));

        assertThat(console(Access.READ_ONLY).get().uri(STATE))
                .hasStatusOk()
                .hasHeader("Cache-Control", "no-store")
                .bodyText()
                .contains(MARKUP)
                .doesNotContain("the whole value");
        assertThat(console(Access.NONE).get().uri(STATE)).hasStatus(403);
        assertThat(console(Access.READ_ONLY, "ops.example").get().uri(STATE).header("Host", "other.example"))
                .hasStatus(403);
        assertThat(console(Access.READ_ONLY)
                        .get()
                        .uri(STATE)
                        .header("Host", "localhost")
                        .header("Sec-Fetch-Site", "cross-site"))
                .hasStatus(403);
        assertThat(console(Access.READ_ONLY).get().uri("/supervisor/data/state?name=other"))
                .hasStatus(404);
        assertThat(console(Access.READ_ONLY).get().uri("/supervisor/data/state?name=late"))
                .hasStatus(503)
                .bodyText()
                .contains("the database is down");
        assertThat(events)
                .singleElement()
                .asString()
                .contains("read-state", "room-1")
                .doesNotContain(MARKUP);
    }

    @ParameterizedTest
    @CsvSource({"enabled=true, 403", "show-states=, 403", "show-states=false, 403", "show-states=true, 200"})
    void showsStatesOnlyWithTheirSetting(String setting, int status) {
        hasState();
        new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(ConsoleAutoConfiguration.class))
                .withBean(DistributedSupervisor.class, () -> supervisor)
                .withPropertyValues(
                        "distributed-supervisor.console.enabled=true", "distributed-supervisor.console." + setting)
                .run(context -> {
                    MockMvcTester console = MockMvcTester.create(MockMvcBuilders.routerFunctions(
                                    new ConsoleOnServlets().supervisorConsoleRoutes(context.getBean(Console.class)))
                            .build());
                    assertThat(console.get().uri(STATE)).hasStatus(status);
                    assertThat(console.get().uri("/supervisor/data/about"))
                            .bodyText()
                            .contains("\"states\":" + (status == 200));
                });
    }

    @Test
    void purgesOnlyWithAccessForChanges() {
        when(operations.purge("room-1")).thenReturn(true);
        String purge = "/supervisor/data/child?name=room-1&action=purge";

        assertThat(console(Access.READ_ONLY).post().uri(purge).header(Console.MARK, "1"))
                .hasStatus(403);
        assertThat(console(Access.UNRESTRICTED).post().uri(purge).header(Console.MARK, "1"))
                .hasStatusOk();

        verify(operations).purge("room-1");
    }

    @Test
    void existsOnlyWhereItIsWanted() {
        String wanted = "distributed-supervisor.console.enabled=true";
        AutoConfigurations configurations = AutoConfigurations.of(ConsoleAutoConfiguration.class);
        WebApplicationContextRunner web = new WebApplicationContextRunner()
                .withConfiguration(configurations)
                .withBean(DistributedSupervisor.class, () -> supervisor);
        web.run(context -> assertThat(context).doesNotHaveBean("supervisorConsole"));
        web.withPropertyValues(wanted).run(context -> assertThat(context).hasBean("supervisorConsole"));
        new ApplicationContextRunner()
                .withConfiguration(configurations)
                .withBean(DistributedSupervisor.class, () -> supervisor)
                .withPropertyValues(wanted)
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("supervisorConsole"));
    }
}
