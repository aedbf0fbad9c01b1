package io.github.distributedsupervisor;

import static io.github.distributedsupervisor.ThreadTenant.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.operations.RegistrationPage;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Two tenants have the same names, on two nodes without a database. */
class RegistrationsOfTenantsTest {

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(2, builder -> builder.propagate(new ThreadTenant()));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void forgetTenant() {
        TENANT.remove();
    }

    private static DistributedSupervisor as(@Nullable String tenant, int node) {
        TENANT.set(tenant);
        return cluster.nodes.get(node).supervisor();
    }

    private static Registration register(String tenant, int node, String name) {
        return as(tenant, node).register(name, Socket.class, new Socket.Open(() -> tenant + " for " + TENANT.get()));
    }

    @Test
    void eachTenantReachesOnlyItsOwn() {
        Registration acme = register("acme", 0, "charger:17");
        register("globex", 1, "charger:17");
        Socket shared = as(null, 1).child("charger:17", Socket.class);

        for (String tenant : List.of("acme", "globex", "acme")) {
            TENANT.set(tenant);
            assertThat(shared.id()).isEqualTo(tenant + " for " + tenant);
        }
        for (String tenant : Arrays.asList("initech", null)) {
            TENANT.set(tenant);
            assertThatThrownBy(shared::id).isInstanceOf(ChildNotFoundException.class);
            assertThatThrownBy(as(tenant, 0).child("charger:~(acme)17", Socket.class)::id)
                    .isInstanceOf(OtherTenantException.class);
        }
        assertThat(acme.isActive()).isTrue();
        acme.close();
        TENANT.set("acme");
        assertThatThrownBy(shared::id).isInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void aRegistrationNeedsItsTenant() {
        Socket.Open open = new Socket.Open("a");

        assertThatThrownBy(() -> as(null, 0).register("needs:1", Socket.class, open))
                .isInstanceOf(OtherTenantException.class);
        assertThatThrownBy(() -> register("acme", 0, "needs:~(globex)1")).isInstanceOf(OtherTenantException.class);
        assertThatThrownBy(() -> register("acme", 0, "needs")).isInstanceOf(InvalidNameException.class);
        assertThatThrownBy(() -> register("acme", 0, "needs:" + "1".repeat(190)))
                .isInstanceOf(InvalidNameException.class);

        as(null, 0).register(EntityName.ofTenant("acme", "needs:1"), Socket.class, open);
        assertThat(as("acme", 1).child("needs:1", Socket.class).id()).isEqualTo("a");
    }

    @Test
    void theReplacedOneIsToldWithItsTenant() {
        CompletableFuture<String> told = new CompletableFuture<>();
        register("acme", 0, "told:1").onReplaced(() -> told.complete(TENANT.get()));

        register("acme", 1, "told:1");

        await().until(told::isDone);
        assertThat(told.join()).isEqualTo("acme");
    }

    @Test
    void watchesAndListsShowATenantOnlyItsOwn() {
        register("globex", 0, "seen:a/1");
        as(null, 0).startChild(ChildSpec.of(CounterChild.class).name("seen:a-worker"));
        Seen ofAcme = new Seen();
        Seen ofAll = new Seen();
        Seen ofName = new Seen();
        Set<String> tenants = ConcurrentHashMap.newKeySet();
        as("acme", 1).watchPrefix("seen:a", ofAcme.andThen(change -> tenants.add(String.valueOf(TENANT.get()))));
        as("acme", 1).watch("seen:a-worker", ofName);
        as(null, 1).watchPrefix("seen:a", ofAll);

        register("globex", 0, "seen:a/2");
        register("acme", 0, "seen:a/1");

        await().until(() -> ofAll.present.equals(
                Set.of("seen:~(acme)a/1", "seen:~(globex)a/1", "seen:~(globex)a/2", "seen:a-worker")));
        await().until(() -> tenants.equals(Set.of("acme")) && ofName.present.contains("seen:a-worker"));
        assertThat(ofAcme.all()).extracting(PresenceChange::name).containsExactly("seen:a/1");
        assertThat(as("acme", 0).operations().registrations("seen:", null, 10).registrations())
                .extracting(RegistrationPage.Entry::name)
                .containsExactly("seen:a/1");
        RegistrationPage first = as(null, 0).operations().registrations("seen:", null, 2);
        assertThat(as(null, 0)
                        .operations()
                        .registrations("seen:", first.next(), 2)
                        .registrations())
                .extracting(RegistrationPage.Entry::name)
                .containsExactly("seen:~(globex)a/2");
        assertThatThrownBy(() -> as("acme", 0).watchPrefix("seen:~(globex)", ofAcme))
                .isInstanceOf(OtherTenantException.class);
    }

    @Test
    void aSharedWorkerAndARegistrationOfAnyTenantExcludeEachOther() {
        ChildSpec spec = ChildSpec.of(CounterChild.class);
        as(null, 0).startChild(spec.name("mixed:worker"));
        register("acme", 0, "mixed:socket");

        assertThatThrownBy(() -> register("acme", 1, "mixed:worker")).isInstanceOf(NameTakenException.class);
        assertThatThrownBy(() -> as(null, 1).startChild(spec.name("mixed:socket")))
                .isInstanceOf(NameTakenException.class);
        assertThat(as("acme", 1).<Long>call("mixed:worker", "increment")).isEqualTo(1);
    }
}
