package io.github.distributedsupervisor.boot.tenants;

import static io.github.distributedsupervisor.boot.tenants.Crm.as;
import static io.github.distributedsupervisor.boot.tenants.Crm.runAs;
import static io.github.distributedsupervisor.boot.tenants.Crm.seenBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.tenants.Crm.Customer;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.EventKey;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.ContextConfiguration;

/** What holds for the entities of tenants, on a node and in the test kit. */
@ContextConfiguration(classes = Crm.class)
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE)
abstract class TenantContract {

    private static final String EMAIL = "ann@acme.example";

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    private final String id = UUID.randomUUID().toString();
    private final String name = EntityName.of("customer", id);

    /** Lets time pass until the condition holds, which takes about a second. */
    abstract void eventually(Runnable assertion);

    private Customer entity(String type) {
        return supervisor.entity(type, id, Customer.class);
    }

    private Customer ofAcme() {
        runAs("acme", () -> entity("customer").change(EMAIL));
        return entity("customer");
    }

    private void sendAs(String tenant, String email) {
        runAs(
                tenant,
                () -> supervisor.messages().to("customer", id, Customer.class).change(email));
    }

    private static void assertRefused(String tenant, Runnable work) {
        assertThatThrownBy(() -> runAs(tenant, work))
                .isInstanceOf(OtherTenantException.class)
                .hasMessageContaining(tenant == null ? "Set the tenant first" : "another")
                .hasMessageNotContaining(EMAIL);
    }

    @Test
    void twoTenantsWithOneIdHaveTwoEntities() {
        Customer customer = ofAcme();

        assertThat(as("beta", customer::email)).isEqualTo("none");
        runAs("beta", () -> customer.changeLater("bob@beta.example"));

        assertThat(as("beta", () -> customer.emails().collectList().block())).containsExactly("bob@beta.example");
        assertThat(as("acme", () -> customer.emails().collectList().block())).containsExactly(EMAIL);
        assertThat(as("beta", customer::identity)).containsExactly(name, id);
        assertThatThrownBy(() -> as("gamma", supervisor.existingEntity("customer", id, Customer.class)::email))
                .isInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void anImportedEntityIsItsTenantsWhoeverAsksFirst() {
        as("acme", () -> supervisor.getOrStart(name, ChildSpec.of("customer")));
        sendAs("acme", EMAIL);

        assertThat(as("beta", entity("customer")::email)).isEqualTo("none");
        eventually(() -> assertThat(as("acme", entity("customer")::email)).isEqualTo(EMAIL));
    }

    @Test
    void codeWithoutATenantReachesNoEntityAndCreatesNoTwin() {
        Customer customer = ofAcme();
        ChildSpec spec = ChildSpec.of("customer");

        List.<Runnable>of(
                        customer::email,
                        () -> customer.changeLater("other"),
                        () -> customer.emails().blockFirst(),
                        () -> supervisor.send(name, "other"),
                        () -> supervisor
                                .child(EntityName.ofTenant("acme", name), Customer.class)
                                .email(),
                        () -> sendAs(null, "other"),
                        () -> supervisor.getOrStart(name, spec),
                        () -> supervisor.startChild(spec),
                        () -> supervisor.whereis(name),
                        () -> supervisor.update(spec.name(name)),
                        () -> supervisor.terminateChild(name),
                        () -> supervisor.operations().state(name),
                        () -> supervisor.operations().restart(name),
                        () -> supervisor.operations().purge(name))
                .forEach(work -> assertRefused(null, work));

        assertThat(supervisor.children().keySet())
                .filteredOn(each -> each.contains(id))
                .containsExactly("customer:~(acme)" + id);
        assertThat(as("acme", customer::email)).isEqualTo(EMAIL);
    }

    @Test
    void aThreadThatHasLostItsTenantIsRefused() {
        Customer customer = ofAcme();
        Executor pool = task -> new Thread(null, task, "pool", 0, false).start();

        assertThatThrownBy(() -> as(
                        "beta",
                        () -> CompletableFuture.supplyAsync(customer::email, pool)
                                .join()))
                .hasCauseInstanceOf(OtherTenantException.class);
    }

    @Test
    void aSharedEntityOrAListenerPassesOnOnlyTheTenantThatItGot() {
        Customer customer = ofAcme();

        assertThatThrownBy(() -> entity("supplier").changeCustomer("other"))
                .hasMessageContaining("Set the tenant first");
        runAs("beta", () -> supervisor.events().publish(new Crm.Moved(id, "bob@beta.example")));

        eventually(() -> assertThat(as("beta", customer::email)).isEqualTo("bob@beta.example"));
        assertThat(as("acme", customer::email)).isEqualTo(EMAIL);
    }

    @Test
    void anEntitysReferenceToItselfWorksOnAThreadWithoutATenant() {
        Customer customer = ofAcme();

        runAs("acme", () -> customer.changeFromCallback("new@acme.example"));

        await().until(() -> as("acme", customer::email).equals("new@acme.example"));
    }

    @Test
    void anotherTenantsOperationsLeaveTheEntityAlone() {
        Customer customer = ofAcme();
        assertThat(as("acme", () -> customer.close("last"))).isEqualTo(EMAIL);

        assertThat(as("beta", () -> supervisor.operations().purge(name))).isFalse();
        assertThat(as("acme", () -> customer.close("last"))).isEqualTo(EMAIL);
        assertThat(as("beta", () -> customer.close("last"))).isEqualTo("none");

        ofAcme();
        assertThat(as("beta", () -> supervisor.terminateChild(name))).isFalse();
        assertThat(as("beta", () -> supervisor.whereis(name))).isEmpty();
        assertThat(as("beta", () -> supervisor.operations().state(name))).isEmpty();
        String ofAcme = EntityName.ofTenant("acme", name);
        assertRefused("beta", () -> supervisor.operations().state(ofAcme));
        assertRefused("beta", () -> supervisor.child(ofAcme, Customer.class).email());
        assertThat(as("beta", supervisor.entity("customer", "~(acme)" + id, Customer.class)::email))
                .isEqualTo("none");
        assertThat(as("acme", customer::email)).isEqualTo(EMAIL);
    }

    @Test
    void anOperatorNamesTheTenant() {
        ofAcme();
        runAs("beta", () -> entity("customer").change("bob@beta.example"));
        String ofAcme = EntityName.ofTenant("acme", name);

        assertThat(supervisor.operations().state(ofAcme).orElseThrow().value()).isEqualTo(EMAIL);
        assertThat(names(ChildQuery.ALL.prefix(name))).containsExactly(ofAcme, EntityName.ofTenant("beta", name));
        assertThat(names(ChildQuery.ALL.contains(name).tenant("acme"))).containsExactly(ofAcme);
        assertThat(names(ChildQuery.ALL.prefix(ofAcme))).containsExactly(ofAcme);
        assertThat(supervisor.terminateChild(ofAcme)).isTrue();
        assertThat(as("beta", entity("customer")::email)).isEqualTo("bob@beta.example");
    }

    private List<String> names(ChildQuery query) {
        return supervisor.operations().children(query).items().stream()
                .map(ChildInfo::name)
                .toList();
    }

    @Test
    void aTenantListsOnlyItsOwnChildren() {
        ofAcme();
        runAs(id, () -> {
            entity("customer").change("own");
            entity("supplier").change("shared");
            supervisor.entity("branch-office", id + "/7", Customer.class).change("derived");
        });
        runAs(
                "acme",
                () -> supervisor
                        .entity("branch-office", "acme/" + id, Customer.class)
                        .change(EMAIL));

        assertThat(as(id, () -> names(ChildQuery.ALL))).containsExactly("branch-office:" + id + "/7", name);
        assertThat(as(
                        id,
                        () -> supervisor
                                .operations()
                                .children(ChildQuery.ALL.limit(1))
                                .total()))
                .isEqualTo(2);
        assertThat(as(id, supervisor::children)).containsOnlyKeys(name, EntityName.of("branch-office", id + "/7"));
        assertThat(as("beta", () -> names(ChildQuery.ALL.contains(id)))).isEmpty();
        assertRefused("beta", () -> names(ChildQuery.ALL.tenant("acme")));
    }

    @Test
    void aFailingMessageHoldsBackAndShowsNothingToAnotherTenant() {
        Crm.UNREACHABLE.add("acme/" + id);
        runAs(
                "acme",
                () -> supervisor.messages().to("customer", id, Customer.class).verify());
        sendAs("beta", "bob@beta.example");
        MessageOperations messages = supervisor.operations().messages();

        eventually(() -> assertThat(as("acme", () -> messages.failedOf(name)))
                .extracting(FailedMessage::receiver)
                .containsExactly(name));
        eventually(() -> assertThat(as("beta", entity("customer")::email)).isEqualTo("bob@beta.example"));
        long failed = as("acme", () -> messages.failedOf(name)).get(0).id();

        assertThat(as("beta", () -> messages.failed(100))).isEmpty();
        assertThat(as("beta", () -> messages.discard(failed))).isFalse();
        assertThat(as("beta", () -> messages.discardAll("customer"))).isZero();
        assertThat(as("acme", () -> messages.discard(failed))).isTrue();
    }

    @Test
    void aFailingEventHoldsBackOnlyItsOwnTenantsKey() {
        Crm.UNREACHABLE.add("acme/" + id);
        List.of("first", "second")
                .forEach(text -> runAs("acme", () -> supervisor.events().publish(new Crm.Letter(id, text))));
        List<String> ofBeta =
                IntStream.range(0, 20).mapToObj(i -> i + " for beta").toList();
        IntStream.range(0, 20)
                .forEach(i -> runAs("beta", () -> supervisor.events().publish(new Crm.Letter(id, "" + i))));

        eventually(() -> assertThat(seenBy(id)).isEqualTo(ofBeta));

        MessageOperations messages = supervisor.operations().messages();
        EventKey key = EventKey.of("letters", id);
        eventually(() -> assertThat(
                        messages.failedOf(key.ofTenant("acme"), null, 9).messages())
                .hasSize(1));
        eventually(() -> assertThat(
                        as("acme", () -> messages.failedOf(key, null, 9).messages()))
                .hasSize(1));
        assertThat(messages.discardAll(key)).isZero();
        assertThat(as("beta", () -> messages.discardAll(key))).isZero();
        assertThat(as("beta", () -> messages.discardAll(key.ofTenant("acme")))).isZero();

        Crm.UNREACHABLE.remove("acme/" + id);
        messages.repeatAll(key.ofTenant("acme"));
        eventually(() -> {
            as("acme", () -> supervisor.operations().messages().repeatAll("letters"));
            assertThat(seenBy(id)).hasSize(22).endsWith("first for acme", "second for acme");
        });
    }

    @Test
    void twoTenantsWithOneRequestKeyMakeTwoRequestsToASharedEntity() {
        Customer supplier = entity("supplier");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(as("acme", () -> supplier.swap("1", "acme"))).isEqualTo("none");
            assertThat(as("beta", () -> supplier.swap("1", "beta"))).isEqualTo("acme");
            assertThat(supplier.swap("1", "nobody")).isEqualTo("beta");
            eventually(() -> assertThat(
                            supervisor.whereis(EntityName.of("supplier", id)).map(ChildInfo::status))
                    .contains(ChildStatus.PASSIVE));
        }
        assertThatThrownBy(() -> as("beta", () -> supplier.swap("1", "other"))).isInstanceOf(RequestKeyException.class);
        assertThat(supplier.email()).isEqualTo("nobody");
    }

    @Test
    void onStartAndRemindersRunForTheOwner() {
        runAs("acme", () -> entity("customer").remindIn(Duration.ofMillis(500)));

        eventually(() -> assertThat(seenBy(id)).containsOnly("start for acme", "reminder for acme"));
    }

    @Test
    void theTenantOfTheCreatingMessageIsTheOwner() {
        sendAs("acme", EMAIL);

        eventually(() -> assertThat(seenBy(id)).containsOnly("start for acme"));
    }

    @Test
    void idsKeepTheirLengthBesideTheLongestTenants() {
        for (String tenant : List.of(id, "https://login.example/realms/" + id)) {
            for (String longId : List.of(id + "ä".repeat(46), id + "x".repeat(155))) {
                Customer customer = supervisor.entity("customer", longId, Customer.class);
                runAs(
                        tenant,
                        () -> supervisor
                                .messages()
                                .to("customer", longId, Customer.class)
                                .change(tenant));

                eventually(() -> assertThat(seenBy(longId)).contains("start for " + tenant));
                eventually(() -> assertThat(as(tenant, customer::email)).isEqualTo(tenant));
                assertThat(as(tenant, customer::identity)).containsExactly(EntityName.of("customer", longId), longId);
                assertThat(as("beta", customer::identity)).endsWith(longId);
                assertThat(as(tenant, () -> names(ChildQuery.ALL.prefix("customer:" + id))))
                        .contains("customer:" + longId);
            }
        }
    }

    @Test
    void aSharedEntityRunsForEachCaller() {
        Customer supplier = entity("supplier");
        runAs("acme", () -> supplier.change(EMAIL));

        assertThat(as("beta", supplier::email)).isEqualTo(EMAIL);
        assertThatThrownBy(() -> as("acme", supervisor.child("supplier:~(acme)" + id, Customer.class)::email))
                .isInstanceOf(InvalidNameException.class);
        assertThat(as("beta", supplier::tenant)).isEqualTo("beta");
        assertThat(supplier.tenant()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"branch", "branch-office"})
    void aChildWithADerivedTenantRefusesAllOthers(String type) {
        Customer branch = supervisor.entity(type, "acme/" + id, Customer.class);
        String child = EntityName.of(type, "acme/" + id);
        runAs("acme", () -> branch.change(EMAIL));

        for (String caller : Arrays.asList("beta", null)) {
            assertRefused(caller, branch::email);
            assertRefused(caller, () -> branch.change("other"));
            assertRefused(caller, () -> supervisor.terminateChild(child));
            assertRefused(caller, () -> supervisor.operations().state(child));
        }
        assertRefused("beta", () -> supervisor.getOrStart(child, ChildSpec.of(type)));

        assertThat(as("acme", branch::email)).isEqualTo(EMAIL);
        assertThat(seenBy("acme/" + id)).containsOnly("start for acme");
    }

    @Test
    void eachTenantHasItsOwnNamesAndCodeWithoutOneHasNone() {
        DurableMessages named = supervisor.messages().named(id).after(Duration.ofMillis(500));
        for (String tenant : List.of("acme", "beta", "gamma")) {
            runAs(tenant, () -> named.to("customer", id, Customer.class).change(tenant));
        }
        assertRefused(null, () -> supervisor.messages().cancel(id));
        assertRefused(null, () -> supervisor.events().cancel(id));
        assertRefused(null, () -> supervisor.events().named(id).publish(new Crm.Letter(id, "twin")));
        runAs(
                "gamma",
                () -> named.after(Duration.ofDays(1))
                        .to("customer", id, Customer.class)
                        .change("never"));
        runAs("gamma", () -> supervisor.messages().cancel(id));

        for (String tenant : List.of("acme", "beta")) {
            eventually(() -> assertThat(as(tenant, entity("customer")::email)).isEqualTo(tenant));
        }
        awaitDelayed(0);
    }

    private void awaitDelayed(long count) {
        eventually(() -> assertThat(supervisor.operations().messages().backlog().delayed())
                .isEqualTo(count));
    }

    @Test
    void theNamesOfASharedEntityHaveNoTenant() {
        Customer supplier = entity("supplier");
        runAs("acme", () -> supplier.nudge(id));
        runAs("beta", () -> supplier.nudge(id));
        awaitDelayed(1);

        runAs("acme", () -> supplier.cancelInReminder(id));

        awaitDelayed(0);
    }

    @Test
    void aSharedEntityCancelsTheNameOfItsCallerAndOfNoOtherTenant() {
        for (String tenant : List.of("acme", "beta")) {
            runAs(
                    tenant,
                    () -> supervisor
                            .entity("customer", tenant + id, Customer.class)
                            .nudge(id));
        }

        runAs("acme", () -> entity("supplier").cancel(id));
        awaitDelayed(1);

        runAs("beta", () -> entity("supplier").cancel(id));
        awaitDelayed(0);
    }

    @Test
    void aSharedEntityWithADerivedTenantHasTheNamesOfThatTenant() {
        for (String tenant : List.of("acme", "beta")) {
            runAs(
                    tenant,
                    () -> supervisor
                            .entity("branch-office", tenant + "/" + id, Customer.class)
                            .nudge(id));
        }
        awaitDelayed(2);

        runAs("acme", () -> supervisor.messages().cancel(id));
        awaitDelayed(1);

        runAs("beta", () -> supervisor.messages().cancel(id));
        awaitDelayed(0);
    }
}
