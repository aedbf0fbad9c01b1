package io.github.distributedsupervisor.compatibility.twotenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.compatibility.twotenants.Billing.Invoice;
import io.github.distributedsupervisor.compatibility.twotenants.Billing.Letter;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Two tenants use equal ids, keys and names on two nodes. A plain service is the control where it can do the same. */
class TwoTenantsIT {

    private static final String SERVICE = "service";
    private static final String WEB = "spring.main.web-application-type";

    private static SupervisorCluster cluster;

    private final String id = UUID.randomUUID().toString();

    @BeforeAll
    static void start() {
        cluster = start(2, "distributed-supervisor.tenant-key=orgId");
    }

    private static SupervisorCluster start(int nodes, String setting) {
        System.setProperty(WEB, "none"); // Spring Boot reads it before the properties of the cluster
        try {
            return SupervisorCluster.builder()
                    .nodes(nodes)
                    .classes(Billing.class)
                    .properties(
                            setting,
                            "supervisor-test.database=application",
                            "spring.datasource.url=" + System.getProperty("postgresql.url", "jdbc:h2:mem:billing"),
                            "spring.datasource.username=postgres",
                            "spring.jpa.hibernate.ddl-auto=update",
                            "spring.jpa.properties.hibernate.tenant_identifier_resolver="
                                    + Billing.Resolver.class.getName(),
                            "distributed-supervisor.cluster.name=" + UUID.randomUUID())
                    .start();
        } finally {
            System.clearProperty(WEB);
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static ApplicationContext node(int index) {
        return cluster.node(index).applicationContext();
    }

    private static Invoice invoice(int node, String type, String id) {
        return type.equals(SERVICE)
                ? new Billing.PlainInvoice(node(node).getBean(Billing.Ledger.class), id)
                : cluster.supervisor(node).entity(type, id, Invoice.class);
    }

    private static <T> T as(String org, Supplier<T> work) {
        Billing.ORG.set(org);
        try {
            return work.get();
        } finally {
            Billing.ORG.remove();
        }
    }

    private static void runAs(String org, Runnable work) {
        as(org, () -> {
            work.run();
            return org;
        });
    }

    private static void inJob(Runnable work) {
        CompletableFuture.runAsync(work, Billing.FOR_JOB::add)
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    private static List<String> rowsOf(String invoice) {
        return node(0).getBean(JdbcTemplate.class)
                .queryForList(
                        "select concat(org, ' ', content) from invoice_line where invoice = ?", String.class, invoice);
    }

    private static <T> Function<Supplier<T>, CompletableFuture<T>> otherThread(String way) {
        return way.equals("@Async") ? node(1).getBean(Billing.Background.class)::async : CompletableFuture::supplyAsync;
    }

    @Test
    void aCallbackWithoutATenantWritesThroughItsEntity() {
        runAs(
                "acme",
                () -> cluster.supervisor(0)
                        .entity("invoice", id, Billing.Callback.class)
                        .addFromOtherThread("late"));

        await().untilAsserted(() -> assertThat(rowsOf(id)).containsExactly("acme late"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@Async", "supplyAsync"})
    void aThreadWithoutATenantReachesNothingUntilItSetsOne(String way) {
        Function<Supplier<String>, CompletableFuture<String>> thread = otherThread(way);
        Function<Supplier<String>, String> forGlobex =
                work -> as("globex", () -> thread.apply(work).join());
        Invoice entity = invoice(1, "invoice", id);
        Invoice service = invoice(1, SERVICE, id);
        runAs("acme", () -> invoice(0, "invoice", id).add("secret"));

        assertThat(forGlobex.apply(service::read)).isEmpty();
        assertThatThrownBy(() -> forGlobex.apply(entity::read)).hasCauseInstanceOf(OtherTenantException.class);
        assertThatThrownBy(() -> forGlobex.apply(() -> {
                    entity.add("forged");
                    return "";
                }))
                .hasCauseInstanceOf(OtherTenantException.class)
                .hasMessageContaining("Set the tenant first");

        for (Invoice each : List.of(service, entity)) {
            assertThat(thread.apply(() -> as("acme", each::read)).join()).isEqualTo("secret");
            assertThat(thread.apply(() -> as("globex", each::read)).join()).isEmpty();
        }
        assertThat(rowsOf(id)).containsExactly("acme secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVICE, "invoice"})
    void anImportedInvoiceIsItsTenantsWhoeverAsksFirst(String type) {
        inJob(() -> runAs("acme", () -> invoice(0, type, id).add("imported")));

        assertThat(as("globex", invoice(1, type, id)::read)).isEmpty();
        assertThat(as("acme", invoice(1, type, id)::read)).isEqualTo("imported");
        assertThat(rowsOf(id)).containsExactly("acme imported");
    }

    @Test
    void anImportWithoutATenantCreatesNothing() {
        String name = EntityName.of("invoice", id);

        List.<Runnable>of(
                        () -> invoice(0, "invoice", id).add("imported"),
                        () -> cluster.supervisor(0)
                                .messages()
                                .to("invoice", id, Invoice.class)
                                .add("imported"),
                        () -> cluster.supervisor(0).getOrStart(name, ChildSpec.of("invoice")))
                .forEach(work -> assertThatThrownBy(() -> inJob(work)).hasCauseInstanceOf(OtherTenantException.class));

        assertThat(cluster.supervisor(1).children().keySet()).noneMatch(each -> each.contains(id));
        assertThat(rowsOf(id)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVICE, "invoice"})
    void bothTenantsHaveAnInvoice1001(String type) {
        String number = "1001-" + id;
        runAs("acme", () -> invoice(0, type, number).add("anvils"));
        runAs("globex", () -> invoice(1, type, number).add("globes"));

        assertThat(as("acme", invoice(1, type, number)::read)).isEqualTo("anvils");
        assertThat(as("globex", invoice(0, type, number)::read)).isEqualTo("globes");
        assertThat(rowsOf(number)).containsExactlyInAnyOrder("acme anvils", "globex globes");
    }

    @Test
    void aFailingEventHoldsBackOnlyItsOwnTenant() {
        MessageOperations messages = cluster.supervisor(0).operations().messages();
        List<String> twenty = IntStream.range(0, 20).mapToObj(i -> i + ";").toList();
        Invoice letters = invoice(0, SERVICE, id);
        Billing.UNREACHABLE.add("acme");
        try {
            List.of("first;", "second;")
                    .forEach(text -> runAs("acme", () -> node(0).publishEvent(new Letter(id, text))));
            await().until(() -> !as("acme", () -> messages.failed(1)).isEmpty());

            twenty.forEach(text -> runAs("globex", () -> node(1).publishEvent(new Letter(id, text))));

            await().untilAsserted(() -> assertThat(as("globex", letters::read)).isEqualTo(String.join("", twenty)));
            assertThat(as("acme", letters::read)).isEmpty();
        } finally {
            Billing.UNREACHABLE.clear();
        }
        as("acme", () -> messages.repeatAll("post"));
        await().untilAsserted(() -> assertThat(as("acme", letters::read)).isEqualTo("first;second;"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVICE, "shared"})
    void oneRequestKeyOfTwoTenantsMakesTwoRequests(String type) {
        for (int node = 0; node < 2; node++) {
            Invoice invoice = invoice(node, type, id);
            List.of("acme", "globex").forEach(org -> runAs(org, () -> invoice.addOnce("request-1")));
        }

        assertThat(rowsOf(id)).containsExactlyInAnyOrder("acme request-1", "globex request-1");
    }

    @Test
    void theStartAsksWhetherOrgIdIsTheTenant() {
        assertThatThrownBy(() -> start(1, "spring.application.name=billing").close())
                .hasStackTraceContaining("distributed-supervisor.tenant-key=orgId");
    }

    @Test
    void anIdWithATenantIsRefusedToAllOthers() {
        String ofAcme = "acme/" + id;
        Invoice entity = invoice(1, "derived", ofAcme);
        runAs("acme", () -> invoice(0, "derived", ofAcme).add("secret"));

        assertThat(as("globex", invoice(1, SERVICE, ofAcme)::read)).isEmpty();
        assertThatThrownBy(() -> as("globex", entity::read)).isInstanceOf(OtherTenantException.class);
        assertThatThrownBy(() -> runAs("globex", () -> entity.add("forged"))).isInstanceOf(OtherTenantException.class);

        assertThat(as("acme", entity::read)).isEqualTo("secret");
        assertThat(rowsOf(ofAcme)).containsExactly("acme secret");
    }

    @Test
    void aJobCancelsAnEventOnlyForTheTenantThatItSets() {
        DurableEvents later = cluster.supervisor(0).events().named(id).after(Duration.ofDays(1));
        Runnable cancel = () -> cluster.supervisor(1).events().cancel(id);
        List.of("acme", "globex").forEach(org -> runAs(org, () -> later.publish(new Letter(id, "reminder"))));

        assertThatThrownBy(() -> inJob(cancel)).hasCauseInstanceOf(OtherTenantException.class);
        inJob(() -> runAs("acme", cancel));

        cluster.deliverMessagesDueWithin(Duration.ofDays(2));
        assertThat(rowsOf(id)).containsExactly("globex reminder");
    }
}
