package io.github.distributedsupervisor.boot.tenants;

import static io.github.distributedsupervisor.boot.tenants.Crm.as;
import static io.github.distributedsupervisor.boot.tenants.Crm.runAs;
import static io.github.distributedsupervisor.boot.tenants.Crm.seenBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.tenants.Crm.Customer;
import io.github.distributedsupervisor.boot.tenants.Crm.Invoice;
import io.github.distributedsupervisor.exception.OtherTenantException;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** The owner of an entity is the same for all nodes and clients, and lasts as long as its row. */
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

    private static void assertOwnedByAcme(Customer customer) {
        assertThatThrownBy(() -> as("beta", customer::email)).isInstanceOf(OtherTenantException.class);
        assertThat(customer.tenant()).isEqualTo("acme");
    }

    @Test
    void oneOfTwoTenantsCreatesAnEntityWhichKeepsItsOwnerWhenItMoves() throws Exception {
        DistributedSupervisor first = start();
        DistributedSupervisor second = start();
        DistributedSupervisor client = start("distributed-supervisor.role=client");
        await().until(() -> first.nodes().size() == 2);

        for (int i = 0; i < 30; i++) {
            String id = "contested-" + i;
            CyclicBarrier together = new CyclicBarrier(2);
            FutureTask<Boolean> acme = reach("acme", customer(first, id), together);
            FutureTask<Boolean> beta =
                    reach("beta", customer(List.of(first, second, client).get(i % 3), id), together);

            assertThat(acme.get()).isNotEqualTo(beta.get());
            assertThat(seenBy(id)).containsOnly(acme.get() ? "start for acme" : "start for beta");
        }

        runAs("acme", () -> customer(client, "moving").change("ann@acme.example"));
        var host = Objects.requireNonNull(
                first.whereis("customer:moving").orElseThrow().node());
        var other = first.nodes().stream()
                .filter(node -> !node.id().equals(host.id()))
                .findAny();
        first.operations().move("customer:moving", other.orElseThrow());
        await().untilAsserted(() -> assertThat(seenBy("moving")).containsExactly("start for acme", "start for acme"));
        List.of(first, second, client).forEach(each -> assertOwnedByAcme(customer(each, "moving")));
        assertThatThrownBy(() -> as("beta", () -> client.terminateChild("customer:moving")))
                .isInstanceOf(OtherTenantException.class);
    }

    @Test
    void theCallbackOfAFutureRunsForTheTenantOfItsCaller() throws Exception {
        List<DistributedSupervisor> all = List.of(start(), start(), start("distributed-supervisor.role=client"));
        await().until(() -> all.get(0).nodes().size() == 2);

        for (int i = 0; i < 18; i++) {
            String tenant = Arrays.asList("acme", "beta", null).get(i / 3 % 3);
            Customer customer = customer(all.get(i % 3), "later-" + i);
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
            ChildSpec spec = ChildSpec.of("customer").name("customer:" + Crm.SLOW + i);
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
    void aFailedCallOnAnyNodeLeavesTheIdFreeUnlessTheEntityWasStarted() {
        List<DistributedSupervisor> all = List.of(start(), start(), start("distributed-supervisor.role=client"));
        await().until(() -> all.get(0).nodes().size() == 2);

        for (int i = 0; i < 18; i++) {
            Invoice first = all.get(i % 3).entity(Invoice.class, "free-" + i);
            assertThatThrownBy(() -> as("beta", first::text)).isInstanceOf(NoSuchElementException.class);
            assertThat(as("acme", all.get(i / 3 % 3).entity(Invoice.class, "free-" + i)::text))
                    .isEqualTo("acme's invoice");

            DistributedSupervisor starter = all.get(i % 3);
            String name = "invoice:started-" + i;
            as("beta", () -> starter.getOrStart(name, ChildSpec.of("invoice")));
            Invoice started = all.get(i / 3 % 3).entity(Invoice.class, "started-" + i);
            assertThatThrownBy(() -> as("beta", started::text)).isInstanceOf(NoSuchElementException.class);
            assertThatThrownBy(() -> as("acme", started::text)).isInstanceOf(OtherTenantException.class);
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

    private static FutureTask<Boolean> reach(String tenant, Customer customer, CyclicBarrier together) {
        FutureTask<Boolean> reached = new FutureTask<>(() -> {
            together.await();
            try {
                return as(tenant, customer::email).equals("none");
            } catch (OtherTenantException e) {
                return false;
            }
        });
        new Thread(reached).start();
        return reached;
    }

    @Test
    void aRowWithoutAnOwnerGetsOneThatOutlastsSleepRestartsAndAChangedTemplate() {
        try (ConfigurableApplicationContext without =
                applications.start(Crm.class, "distributed-supervisor.propagate-except=tenant")) {
            runAs(
                    "acme",
                    () -> customer(without.getBean(DistributedSupervisor.class), "old")
                            .change("ann@acme.example"));
        }
        try (ConfigurableApplicationContext node = applications.start(Crm.class, "customers.sleep=100ms")) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            assertThat(as("acme", customer(supervisor, "old")::email)).isEqualTo("ann@acme.example");
            await().until(() -> supervisor.whereis("customer:old").orElseThrow().status() == ChildStatus.PASSIVE);
        }
        seenBy("old").clear();

        assertOwnedByAcme(customer(start(), "old"));
        assertThat(seenBy("old")).containsOnly("start for acme");
    }
}
