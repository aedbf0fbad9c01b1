package io.github.distributedsupervisor.boot.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.actuate.SupervisorEndpoint;
import io.github.distributedsupervisor.boot.messages.Post.Log;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import tools.jackson.databind.json.JsonMapper;

class H2MessagesTest extends DurableMessagesContract {

    @Override
    List<String> database() {
        return List.of(
                "supervisor-test.database=application",
                "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @Test
    void theContextOfTheSenderTravels() {
        MDC.put("user", "ann");
        try {
            receiver().noteUser();
        } finally {
            MDC.remove("user");
        }

        awaitLines("ann");
    }

    @Test
    void theTraceOfTheSenderContinues() {
        Post.TRACE.set("trace of the order");
        try {
            receiver().note("a");
        } finally {
            Post.TRACE.remove();
        }

        await().untilAsserted(() -> assertThat(Post.TRACES).containsOnlyOnce("trace of the order"));
    }

    @Test
    void methodSecuritySeesTheSenderAndADeniedMessageIsRefused() {
        Log receiver = receiver();
        for (String role : List.of("USER", "ADMIN")) {
            SecurityContextHolder.getContext()
                    .setAuthentication(UsernamePasswordAuthenticationToken.authenticated(
                            "an " + role, "", AuthorityUtils.createAuthorityList("ROLE_" + role)));
            try {
                receiver.noteAsAdmin();
            } finally {
                SecurityContextHolder.clearContext();
            }
        }

        awaitLines("an ADMIN");
        assertThat(awaitFailed(FailedMessage.Status.REFUSED).cause()).contains("Access Denied");
    }

    @Test
    @Tag("slow")
    void anApplicationThatSendsNothingNeedsNoTable() {
        try (SupervisorCluster quiet = Post.start(1, database())) {
            JdbcTemplate jdbc = quiet.node(0).applicationContext().getBean(JdbcTemplate.class);
            jdbc.execute("drop table supervised_message");

            quiet.supervisor().entity("log", "a", Log.class).note("a call");
            assertThat(quiet.supervisor().terminateChild("log:a")).isTrue();
            assertThat(quiet.supervisor().operations().messages().backlog()).isEqualTo(MessageBacklog.NONE);
            assertThatThrownBy(() -> quiet.supervisor()
                            .messages()
                            .to("log", "a", Log.class)
                            .note("a message"))
                    .hasMessageContainingAll("is missing", "schema-h2.sql");
        }
    }

    @Test
    void operatorsSeeADeadLetterAndCanDiscardIt() {
        ApplicationContext context = post.node(0).applicationContext();
        SupervisorEndpoint endpoint = context.getBean(SupervisorEndpoint.class);
        MeterRegistry meters = context.getBean(MeterRegistry.class);

        Log receiver = receiver();
        Post.BROKEN.add("<script>" + id);
        receiver.note("<script>" + id);
        receiver.note("later");
        String dead =
                Long.toString(awaitFailed(FailedMessage.Status.DEAD_LETTER).id());

        assertThat(JsonMapper.shared().writeValueAsString(endpoint.about("messages", "backlog", null)))
                .contains("\"deadLetters\":1", "\"id\":\"" + dead + "\"", "broken by <script>");
        await().until(() -> meters.get("distributed.supervisor.messages.backlog")
                        .tag("state", "dead")
                        .gauge()
                        .value()
                == 1);
        assertThat(meters.get("distributed.supervisor.messages.oldest").gauge().value())
                .isPositive();
        assertThat(context.getBean("distributedSupervisorHealthIndicator", HealthIndicator.class)
                        .health()
                        .getDetails()
                        .toString())
                .contains("dead-letters=1");

        assertThat(endpoint.actOnNode("messages", dead, "discard", null, SecurityContext.NONE)
                        .getStatus())
                .isEqualTo(200);

        awaitLines("later");
        assertThat(endpoint.actOnNode("messages", dead, "repeat", null, SecurityContext.NONE)
                        .getStatus())
                .isEqualTo(404);
        assertThat(endpoint.actOnNode("messages", "1 or 1", "discard", null, SecurityContext.NONE)
                        .getStatus())
                .isEqualTo(404);
    }
}
