package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.jayway.jsonpath.JsonPath;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import jakarta.servlet.Filter;
import java.io.UnsupportedEncodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.mock.web.MockServletContext;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

/** The security rules in docs/operations/security.md protect the console. */
class ConsoleSecurityTest {

    private static final String TERMINATE = "/supervisor/data/child?name=room-1&action=terminate";

    private final DistributedSupervisor supervisor = mock(DistributedSupervisor.class);
    private final AnnotationConfigWebApplicationContext context = new AnnotationConfigWebApplicationContext();
    private final MockHttpSession session = new MockHttpSession();
    private final List<Object> events = new ArrayList<>();
    private MockMvcTester console;

    @Configuration(proxyBeanMethods = false)
    @EnableWebSecurity
    static class Rules {

        @Bean
        @Order(1)
        SecurityFilterChain console(HttpSecurity http) throws Exception {
            return http.securityMatcher("/supervisor/**")
                    .authorizeHttpRequests(requests -> requests.requestMatchers("/supervisor/data/state")
                            .hasRole("OPERATOR")
                            .requestMatchers(HttpMethod.GET)
                            .hasAnyRole("VIEWER", "OPERATOR")
                            .anyRequest()
                            .hasRole("OPERATOR"))
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }

        @Bean
        UserDetailsService users() {
            return new InMemoryUserDetailsManager(
                    User.withUsername("vera")
                            .password("{noop}v")
                            .roles("VIEWER")
                            .build(),
                    User.withUsername("otto")
                            .password("{noop}o")
                            .roles("OPERATOR")
                            .build());
        }
    }

    @BeforeEach
    void start() {
        when(supervisor.name()).thenReturn("rooms");
        when(supervisor.terminateChild("room-1")).thenReturn(true);
        context.setServletContext(new MockServletContext());
        context.register(Rules.class);
        context.refresh();
        Supervisors supervisors = new Supervisors(List.of(supervisor));
        SupervisorEndpoint endpoint = new SupervisorEndpoint(supervisors, new WebRequests(List.of()), events::add);
        console = MockMvcTester.create(MockMvcBuilders.routerFunctions(new ConsoleOnServlets()
                        .supervisorConsoleRoutes(
                                new Console(supervisors, endpoint, Access.UNRESTRICTED, new StateViews(events::add))))
                .addFilters(context.getBean("springSecurityFilterChain", Filter.class))
                .build());
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private int act(String user, String token) {
        return console.post()
                .uri(TERMINATE)
                .session(session)
                .headers(headers -> headers.setBasicAuth(user, user.substring(0, 1)))
                .header(Console.MARK, "1")
                .header("X-CSRF-TOKEN", token)
                .exchange()
                .getResponse()
                .getStatus();
    }

    private String tokenOf(String user) throws UnsupportedEncodingException {
        String about = console.get()
                .uri("/supervisor/data/about")
                .session(session)
                .headers(headers -> headers.setBasicAuth(user, user.substring(0, 1)))
                .exchange()
                .getResponse()
                .getContentAsString();
        assertThat(JsonPath.<String>read(about, "$.csrf.header")).isEqualTo("X-CSRF-TOKEN");
        return JsonPath.read(about, "$.csrf.token");
    }

    @Test
    void strangersSeeNothing() {
        assertThat(console.get().uri("/supervisor/")).hasStatus(401);
        assertThat(console.get().uri("/supervisor/data/about")).hasStatus(401);
    }

    @Test
    void operatorActsWithTokenOfThePage() throws UnsupportedEncodingException {
        assertThat(act("otto", "guessed")).isEqualTo(403);
        assertThat(events).isEmpty();

        assertThat(act("otto", tokenOf("otto"))).isEqualTo(200);

        assertThat(events).singleElement().isInstanceOfSatisfying(AuditApplicationEvent.class, event -> {
            assertThat(event.getAuditEvent().getPrincipal()).isEqualTo("otto");
            assertThat(event.getAuditEvent().getData())
                    .containsEntry("action", "terminate")
                    .containsEntry("target", "room-1")
                    .containsEntry("outcome", "done");
        });
    }

    @Test
    void viewerOnlyLooks() throws UnsupportedEncodingException {
        assertThat(act("vera", tokenOf("vera"))).isEqualTo(403);
    }

    @Test
    void onlyAnOperatorReadsAState() {
        SupervisorOperations operations = mock(SupervisorOperations.class);
        when(supervisor.operations()).thenReturn(operations);
        when(operations.state("room-1"))
                .thenReturn(Optional.of(new SavedState("room-1", ChildStatus.PASSIVE, "v", 0, null, null, null)));
        String state = "/supervisor/data/state?name=room-1";

        assertThat(console.get().uri(state).headers(headers -> headers.setBasicAuth("vera", "v")))
                .hasStatus(403);
        assertThat(console.get().uri(state).headers(headers -> headers.setBasicAuth("otto", "o")))
                .hasStatusOk();

        assertThat(events)
                .singleElement()
                .isInstanceOfSatisfying(
                        AuditApplicationEvent.class,
                        event ->
                                assertThat(event.getAuditEvent().getPrincipal()).isEqualTo("otto"));
    }
}
