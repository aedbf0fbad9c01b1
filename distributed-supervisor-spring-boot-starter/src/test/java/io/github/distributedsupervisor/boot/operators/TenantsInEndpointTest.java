package io.github.distributedsupervisor.boot.operators;

import static io.github.distributedsupervisor.boot.operators.Shop.as;
import static io.github.distributedsupervisor.boot.operators.Shop.runAs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.boot.operators.Shop.Cart;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.test.TestSupervisor;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.Filter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.event.ApplicationEvents;
import org.springframework.test.context.event.RecordApplicationEvents;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

/** An operator reaches each tenant, although a filter gives each request the tenant 'other'. */
@Tag("slow")
@DirtiesContext
@RecordApplicationEvents
@SpringBootTest(
        classes = {Shop.class, TenantsInEndpointTest.Starts.class},
        properties = {
            TenantsInEndpointTest.DATABASE,
            TenantsInEndpointTest.CLUSTER,
            TenantsInEndpointTest.PORT,
            "spring.main.web-application-type=servlet",
            "distributed-supervisor.console.enabled=true",
            "distributed-supervisor.console.show-states=true",
            "management.endpoints.web.exposure.include=supervisor",
            "management.endpoint.supervisor.access=unrestricted"
        })
class TenantsInEndpointTest {

    static final String DATABASE = "spring.datasource.url=jdbc:h2:mem:operators;DB_CLOSE_DELAY=-1";
    static final String CLUSTER = "distributed-supervisor.cluster.name=operators";
    static final String PORT = "distributed-supervisor.cluster.port=24610";

    private static final String ENDPOINT = "/actuator/supervisor";
    private static final String DATA = "/supervisor/data/";

    private static final Filter OTHER_TENANT = (request, response, chain) -> {
        Shop.TENANT.set(new Shop.Org("other"));
        try {
            chain.doFilter(request, response);
        } finally {
            Shop.TENANT.remove();
        }
    };

    private final DistributedSupervisor supervisor;
    private final MockMvcTester web;
    private final MeterRegistry meters;

    static class Starts implements SupervisorListener {

        final List<String> names = new CopyOnWriteArrayList<>();

        @Override
        public String namePrefix() {
            return "cart:heard/";
        }

        @Override
        public void childStarted(ChildId id, String type, StartReason reason) {
            names.add(id.name());
        }
    }

    @Autowired
    TenantsInEndpointTest(DistributedSupervisor supervisor, WebApplicationContext context) {
        this.supervisor = supervisor;
        this.meters = context.getBean(MeterRegistry.class);
        this.web = MockMvcTester.from(
                context, builder -> builder.addFilters(OTHER_TENANT).build());
    }

    @BeforeAll
    static void saveACartBeforeThereAreTenants() {
        try (ConfigurableApplicationContext before = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run("--" + DATABASE, "--" + CLUSTER, "--" + PORT, "--distributed-supervisor.tenant-key=none")) {
            before.getBean(DistributedSupervisor.class)
                    .entity("cart", "old", Cart.class)
                    .put("hat");
        }
    }

    private Cart cart(String id) {
        return supervisor.entity("cart", id, Cart.class);
    }

    private MvcTestResult get(String path, Object... values) {
        return web.get().uri(path, values).exchange();
    }

    private MvcTestResult post(String path, String json) {
        return web.post()
                .uri(ENDPOINT + path)
                .contentType(MediaType.APPLICATION_JSON)
                .content(json.replace('\'', '"'))
                .exchange();
    }

    private static void assertAnswer(MvcTestResult answer, int status, String text) {
        assertThat(answer).hasStatus(status).bodyText().contains(text);
    }

    @Test
    void listsTheRegistrationsOfAllTenants() {
        runAs("acme", () -> supervisor.register("socket:a/1", Runnable.class, () -> {}));
        runAs("globex", () -> supervisor.register("socket:b/1", Runnable.class, () -> {}));

        assertThat(get(ENDPOINT + "/registrations/all"))
                .bodyJson()
                .isLenientlyEqualTo("{total: 2, items: [{name: 'socket:~(acme)a/1'}, {name: 'socket:~(globex)b/1'}]}");
        assertThat(get(ENDPOINT + "/registrations/socket?id={id}", "b/"))
                .bodyJson()
                .isLenientlyEqualTo("{items: [{name: 'socket:~(globex)b/1'}]}");
        assertThat(get(DATA + "registrations?prefix={prefix}", "socket:a"))
                .bodyJson()
                .isLenientlyEqualTo("{total: 2, items: [{name: 'socket:~(acme)a/1'}]}");
        assertAnswer(get(DATA + "registrations"), 200, supervisor.nodes().get(0).name());
        assertThat(meters.get("distributed.supervisor.registrations.open")
                        .gauge()
                        .value())
                .isEqualTo(2);
    }

    @Test
    void listsAllTenantsOrOne() {
        runAs("acme", () -> cart("listed").put("hat"));
        runAs("beta", () -> cart("listed").put("cap"));

        for (String list : List.of(ENDPOINT, DATA + "children")) {
            assertThat(get(list + "?contains=listed"))
                    .bodyJson()
                    .extractingPath("$.items[*].name")
                    .isEqualTo(List.of("cart:~(acme)listed", "cart:~(beta)listed"));
            assertThat(get(list + "?contains=listed&tenant=beta"))
                    .bodyJson()
                    .extractingPath("$.items[*].name")
                    .isEqualTo(List.of("cart:~(beta)listed"));
        }
        assertAnswer(get(DATA + "about"), 200, "\"tenants\":true");
    }

    @Test
    void takesEachFormOfAName() {
        runAs("acme", () -> cart("a/7").put("hat"));
        String tenant = "a tenant whose id is too long to be a part of a name";
        String id = "/".repeat(128);
        String shortened = EntityName.ofTenant(tenant, EntityName.of("cart", id));
        runAs(tenant, () -> cart(id).put("cap"));

        for (String name : List.of("/cart:~(acme)a~2F7", "/cart:~(acme)?id=a/7", "/cart?id=a/7&tenant=acme")) {
            assertAnswer(get(ENDPOINT + name), 200, "cart:~(acme)a/7");
            assertAnswer(get(ENDPOINT + "/explain" + name), 200, "cart:~(acme)a/7");
            await().untilAsserted(() -> assertAnswer(get(ENDPOINT + "/history" + name), 200, "STARTED"));
        }
        assertAnswer(get(DATA + "state?name=cart:~(acme)a/7"), 200, "hat");
        assertAnswer(get(ENDPOINT + "/" + shortened), 200, "RUNNING");
        assertAnswer(get(ENDPOINT + "/cart?id={id}&tenant={tenant}", id, tenant), 200, shortened);
        assertThat(get(ENDPOINT + "/cart:~(acme)a~2F7?tenant=beta")).hasStatus(400);

        assertThat(post("/cart", "{'action':'purge','id':'a/7','tenant':'acme'}"))
                .hasStatusOk();
        assertThat(web.delete().uri(ENDPOINT + "/" + shortened)).hasStatusOk();
        assertThat(as("acme", cart("a/7")::describe)).isEqualTo("nothing for acme");
        assertThat(as(tenant, cart(id)::describe)).startsWith("nothing");
    }

    @Test
    void aPlainNameIsNotThatOfTheRequestsTenant() {
        runAs("other", () -> cart("9").put("hat"));

        for (MvcTestResult answer : List.of(
                get(ENDPOINT + "/cart:9"),
                get(ENDPOINT + "/history/cart:9"),
                get(ENDPOINT + "/explain/cart:9"),
                get(DATA + "state?name=cart:9"),
                post("/cart:9", "{'action':'restart'}"),
                web.delete().uri(ENDPOINT + "/cart:9").exchange())) {
            assertAnswer(answer, 404, "Name the tenant, as in 'cart:~(acme)9'");
        }
        assertAnswer(get(DATA + "owner?name=cart:9"), 200, "false");
    }

    @Test
    void showsAndDiscardsTheFailedMessagesOfAllTenants(@Autowired TestSupervisor test) {
        runAs("acme", () -> supervisor.messages().to(Cart.class, "failing").fail());
        await().until(() -> !test.failedMessages().isEmpty());

        assertThat(as("acme", test::failedMessages))
                .extracting(FailedMessage::receiver)
                .containsExactly("cart:failing");
        assertThatThrownBy(() -> runAs("other", test::deliver)).hasMessageContaining("cart:~(acme)failing");
        assertAnswer(get(ENDPOINT + "/messages/backlog"), 200, "cart:~(acme)failing");
        assertAnswer(get(DATA + "inbox?name=cart:~(acme)failing"), 200, "broken");
        assertThat(post("/messages/" + test.failedMessages().get(0).id(), "{'action':'discard'}"))
                .hasStatusOk();
    }

    @Test
    void assignsAnEntityWithoutAnOwner(ApplicationEvents events) {
        String toAcme = "{'action':'assign-tenant','tenant':'acme'}";
        assertAnswer(get(DATA + "owner?name=cart:old"), 200, "true");
        assertThat(post("/cart:old", "{'action':'assign-tenant'}")).hasStatus(400);
        assertThat(web.post().uri(DATA + "child?name=cart:old&action=assign-tenant&tenant=acme"))
                .hasStatus(403);

        assertThat(post("/cart:old", toAcme)).hasStatusOk();

        assertThat(as("acme", cart("old")::describe)).isEqualTo("hat for acme");
        assertThat(events.stream(AuditApplicationEvent.class))
                .singleElement()
                .extracting(event -> event.getAuditEvent().getData())
                .isEqualTo(Map.of(
                        "supervisor", supervisor.name(),
                        "action", "assign-tenant",
                        "target", "cart:old",
                        "tenant", "acme",
                        "outcome", "done"));
        assertThat(post("/cart:old", toAcme)).hasStatus(404);
        assertThat(post("/cart:~(acme)old", toAcme)).hasStatus(400);
    }

    @Test
    void listenersAndLogsHaveTheTenantAndMetersHaveNone(@Autowired Starts starts, @Autowired MeterRegistry meters) {
        runAs("acme", () -> cart("unheard").put("hat"));

        assertThat(as("acme", cart("heard/1")::nameInLog)).isEqualTo("cart:~(acme)heard/1");

        await().untilAsserted(() -> assertThat(starts.names).containsExactly("cart:~(acme)heard~2F1"));
        assertThat(meters.getMeters())
                .filteredOn(meter -> meter.getId().getName().startsWith("distributed.supervisor"))
                .flatMap(meter -> meter.getId().getTags())
                .map(Object::toString)
                .contains("tag(child.type=cart)")
                .noneMatch(tag -> tag.contains("acme") || tag.contains("heard"));
    }
}
