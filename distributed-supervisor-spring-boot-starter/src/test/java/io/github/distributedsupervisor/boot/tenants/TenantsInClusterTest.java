package io.github.distributedsupervisor.boot.tenants;

import static io.github.distributedsupervisor.boot.tenants.Crm.as;
import static io.github.distributedsupervisor.boot.tenants.Crm.runAs;
import static io.github.distributedsupervisor.boot.tenants.Crm.seenBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.tenants.Crm.Customer;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** An entity has the same tenant for all nodes and clients, and keeps it as long as its row. */
@Tag("slow")
class TenantsInClusterTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private DistributedSupervisor start(String... properties) {
        return applications.start(Crm.class, properties).getBean(DistributedSupervisor.class);
    }

    private static Customer customer(DistributedSupervisor supervisor, String id) {
        return supervisor.entity("customer", id, Customer.class);
    }

    @Test
    void eachTenantHasItsEntityAndItsHistoryFromEachNodeAndClient() throws Exception {
        List<DistributedSupervisor> all = List.of(start(), start(), start("distributed-supervisor.role=client"));
        DistributedSupervisor first = all.get(0);
        await().until(() -> first.nodes().size() == 2);

        for (int i = 0; i < 30; i++) {
            String id = "contested-" + i;
            Customer elsewhere = customer(all.get(i % 3), id);
            FutureTask<String> beta = new FutureTask<>(() -> as("beta", () -> elsewhere.swap("1", "beta")));
            new Thread(beta).start();

            assertThat(as("acme", () -> customer(first, id).swap("1", "acme"))).isEqualTo("none");
            assertThat(beta.get()).isEqualTo("none");
            assertThat(seenBy(id)).containsExactlyInAnyOrder("start for acme", "start for beta");
        }

        runAs("gamma", () -> customer(all.get(2), "moving").change("gamma"));
        String name = EntityName.ofTenant("gamma", "customer:moving");
        var host = Objects.requireNonNull(first.whereis(name).orElseThrow().node());
        var other = first.nodes().stream()
                .filter(node -> !node.id().equals(host.id()))
                .findAny();
        first.operations().move(name, other.orElseThrow());
        await().untilAsserted(() -> assertThat(seenBy("moving")).containsExactly("start for gamma", "start for gamma"));
        all.forEach(
                each -> assertThat(as("gamma", customer(each, "moving")::email)).isEqualTo("gamma"));
        assertThatThrownBy(customer(all.get(2), "moving")::email).isInstanceOf(OtherTenantException.class);

        await().untilAsserted(() -> assertThat(
                        as("gamma", () -> first.operations().history()).stream()
                                .map(HistoryEvent::child)
                                .filter(Objects::nonNull))
                .containsOnly("customer:moving"));
        assertThat(as("beta", () -> first.operations().history("customer:moving")))
                .isEmpty();
    }

    @Test
    void theCallbackOfAFutureRunsForTheTenantOfItsCaller() throws Exception {
        List<DistributedSupervisor> all = List.of(start(), start(), start("distributed-supervisor.role=client"));
        await().until(() -> all.get(0).nodes().size() == 2);

        for (int i = 0; i < 18; i++) {
            String tenant = Arrays.asList("acme", "beta", null).get(i / 3 % 3);
            Customer customer = all.get(i % 3).entity("supplier", "later-" + i, Customer.class);
            boolean fails = i >= 9;
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();

            var unused = as(tenant, () -> customer.emailLater(fails))
                    .handle((email, failure) -> seen.add(Crm.currentTenant() + " " + (failure != null)));
            Crm.GATE.release();

            assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo(tenant + " " + fails);
        }
    }

    @Test
    void theCallbackOfAStartHasNoTenantOfAnother() throws Exception {
        DistributedSupervisor supervisor = start();
        List<Function<ChildSpec, CompletableFuture<?>>> ways = List.of(
                supervisor::startChildAsync,
                spec -> supervisor.startChildrenAsync(List.of(spec)),
                spec -> supervisor.getOrStartAsync(spec.name().orElseThrow(), spec));

        for (int i = 0; i < 9; i++) {
            ChildSpec spec = ChildSpec.of("supplier").name("supplier:" + Crm.SLOW + i);
            var way = ways.get(i % 3);
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();

            var unused = way.apply(spec).thenRun(() -> {
                seen.add("for " + Crm.currentTenant());
                Crm.leaveOnThread("acme");
            });
            Crm.GATE.release();

            assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("for null");
        }
    }

    @Test
    void eachEntityOfALargeStartBelongsToItsCaller() {
        DistributedSupervisor node = start();
        List<String> ids = IntStream.range(0, 400).mapToObj(i -> "many-" + i).toList();

        as(
                "acme",
                () -> node.startChildren(ids.stream()
                        .map(id -> ChildSpec.of("customer").name("customer:" + id))
                        .toList()));

        assertThat(ids.stream().flatMap(id -> seenBy(id).stream()).distinct()).containsExactly("start for acme");
    }

    @Test
    void aTimerRunsForTheOwnerWhicheverTenantTheSchedulerHasInherited() {
        DistributedSupervisor node = start();

        for (String tenant : List.of("acme", "beta")) {
            String id = "watched-by-" + tenant;
            as(tenant, node.entity("watched", id, Customer.class)::email);
            await().untilAsserted(
                            () -> assertThat(seenBy(id)).containsOnly("start for " + tenant, "timer for " + tenant));
        }
    }

    @Test
    void anApplicationThatGetsTenantsAssignsItsEntitiesAndCannotGoBack() {
        String withoutTenants = "distributed-supervisor.propagate-except=tenant";
        String longId = "x".repeat(190);
        try (ConfigurableApplicationContext without = applications.start(Crm.class, withoutTenants)) {
            DistributedSupervisor before = without.getBean(DistributedSupervisor.class);
            for (String id : List.of("old", longId)) {
                assertThat(customer(before, id).swap("1", "ann@acme.example")).isEqualTo("none");
            }
            before.entity("watched", "old", Customer.class).change("awake");
        }
        try (ConfigurableApplicationContext node = applications.start(Crm.class)) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            for (String id : List.of("old", longId)) {
                Customer customer = customer(supervisor, id);
                for (String tenant : List.of("beta", "acme")) {
                    assertThatThrownBy(() -> as(tenant, customer::email))
                            .hasMessageContaining("assignTenant(\"customer:" + id);
                }
                runAs(
                        "acme",
                        () -> supervisor
                                .messages()
                                .to("customer", id, Customer.class)
                                .nudge("waits"));
                await().until(() ->
                        as("acme", () -> supervisor.operations().messages().failedOf("customer:" + id))
                                        .size()
                                == 1);

                assertThat(supervisor.operations().assignTenant("customer:" + id, "acme"))
                        .isTrue();

                assertThat(supervisor.operations().assignTenant("customer:" + id, "beta"))
                        .isFalse();
                assertThat(as("acme", () -> customer.swap("1", "ann@acme.example")))
                        .isEqualTo("none");
                assertThat(as("acme", customer::email)).isEqualTo("ann@acme.example");
                assertThat(as("beta", customer::email)).isEqualTo("none");
                await().until(() -> supervisor.operations().messages().backlog().due() == 0);
            }
            assertThat(supervisor.operations().assignTenant("watched:old", "acme"))
                    .isTrue();
            await().untilAsserted(() -> assertThat(seenBy("old")).contains("timer for acme"));
        }

        assertThatThrownBy(() -> start(withoutTenants)).hasStackTraceContaining("are stored for each tenant");
    }
}
