package io.github.distributedsupervisor.boot.tenants;

import static io.github.distributedsupervisor.boot.tenants.Crm.as;
import static io.github.distributedsupervisor.boot.tenants.Crm.forUser;
import static io.github.distributedsupervisor.boot.tenants.Crm.inRequest;
import static io.github.distributedsupervisor.boot.tenants.Crm.runAs;
import static io.github.distributedsupervisor.boot.tenants.Crm.seenBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.tenants.Crm.Customer;
import io.github.distributedsupervisor.boot.tenants.Crm.Invoice;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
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
                .hasMessageContainingAll("Put the tenant into the id", "sharedByTenants")
                .hasMessageNotContaining(EMAIL);
    }

    @Test
    void anotherTenantNeitherReadsNorChangesTheEntity() {
        Customer customer = ofAcme();

        assertRefused("beta", customer::email);
        assertRefused("beta", () -> customer.change("bob@beta.example"));
        assertRefused("beta", () -> customer.emails().blockFirst());
        assertRefused("beta", supervisor.existingEntity("customer", id, Customer.class)::email);
        runAs("beta", () -> customer.changeLater("bob@beta.example"));

        assertThat(as("acme", customer::email)).isEqualTo(EMAIL);
        assertThat(as("acme", () -> customer.emails().collectList().block())).containsExactly(EMAIL);
    }

    @Test
    void anotherTenantGetsNoAnswerFromAReceipt() {
        Customer customer = ofAcme();
        assertThat(as("acme", () -> customer.confirm("1"))).isEqualTo(EMAIL);
        assertRefused("beta", () -> customer.confirm("1"));

        assertThat(as("acme", () -> customer.close("2"))).isEqualTo(EMAIL);
        assertThatThrownBy(() -> as("beta", () -> customer.close("2"))).isInstanceOf(RequestKeyException.class);
    }

    @Test
    void anotherTenantsMessageIsListedAsRefusedAndHoldsBackNoOther() {
        Customer customer = ofAcme();

        sendAs("beta", "bob@beta.example");
        eventually(() -> assertThat(test.failedMessages())
                .filteredOn(failed -> failed.receiver().equals(name))
                .singleElement()
                .satisfies(failed -> {
                    assertThat(failed.status()).isEqualTo(FailedMessage.Status.REFUSED);
                    assertThat(failed.toString()).contains("belongs to another tenant");
                }));
        assertThat(customer.email()).isEqualTo(EMAIL);

        sendAs("acme", "new@acme.example");
        eventually(() -> assertThat(customer.email()).isEqualTo("new@acme.example"));
    }

    @Test
    void anotherTenantNeitherEndsNorInspectsTheEntity() {
        Customer customer = ofAcme();

        assertRefused("beta", () -> supervisor.terminateChild(name));
        assertRefused("beta", () -> supervisor.update(ChildSpec.of("customer").name(name)));
        assertRefused("beta", () -> supervisor.operations().purge(name));
        assertRefused("beta", () -> supervisor.operations().state(name));
        assertRefused("beta", () -> supervisor.operations().replaceState(name, "1", "bob@beta.example"));

        runAs("acme", () -> supervisor.update(ChildSpec.of("customer").name(name)));
        assertRefused("beta", customer::email);
        assertThat(as("acme", () -> supervisor.operations().state(name))).isPresent();
    }

    @Test
    void onStartAndRemindersRunForTheOwner() {
        ofAcme().remindIn(Duration.ofMillis(500));

        eventually(() -> assertThat(seenBy(id)).containsOnly("start for acme", "reminder for acme"));
    }

    @Test
    void theTenantOfTheCreatingMessageIsTheOwner() {
        sendAs("acme", EMAIL);

        eventually(() -> assertThat(seenBy(id)).containsOnly("start for acme"));
        assertRefused("beta", entity("customer")::email);
    }

    @Test
    void theTenantThatStartsAnEntityIsTheOwner() {
        as("acme", () -> supervisor.getOrStart(name, ChildSpec.of("customer")));

        assertRefused("beta", entity("customer")::email);
        assertThat(seenBy(id)).containsOnly("start for acme");
    }

    @Test
    void workWithoutATenantReachesTheEntityWhichRunsForItsOwner() {
        Customer customer = ofAcme();

        assertThat(customer.email()).isEqualTo(EMAIL);
        assertThat(customer.tenant()).isEqualTo("acme");
        assertThat(supervisor.operations().state(name)).isPresent();
    }

    private static void assertRefusedWithoutTenant(Runnable work) {
        for (Consumer<Runnable> outsider : List.<Consumer<Runnable>>of(Crm::inRequest, Crm::forUser)) {
            assertThatThrownBy(() -> outsider.accept(work))
                    .isInstanceOf(OtherTenantException.class)
                    .hasMessageContainingAll("Set the tenant", "publishes an event");
        }
    }

    @Test
    void aRequestOrUserWithoutATenantReachesNoEntityOfATenant() {
        Customer customer = ofAcme();

        assertRefusedWithoutTenant(customer::email);
        assertRefusedWithoutTenant(() -> customer.change("bob@beta.example"));
        assertRefusedWithoutTenant(() -> customer.emails().blockFirst());
        assertRefusedWithoutTenant(() -> supervisor.terminateChild(name));
        assertRefusedWithoutTenant(() -> supervisor.operations().state(name));
        inRequest(() -> customer.changeLater("bob@beta.example"));
        forUser(() -> supervisor.messages().to("customer", id, Customer.class).change("bob@beta.example"));

        eventually(() -> assertThat(test.failedMessages())
                .filteredOn(failed -> failed.receiver().equals(name))
                .singleElement()
                .satisfies(failed -> assertThat(failed.toString()).contains("REFUSED", "Set the tenant")));
        inRequest(() -> forUser(() -> assertThat(as("acme", customer::email)).isEqualTo(EMAIL)));
    }

    @Test
    void aRequestWithoutATenantReachesASharedEntityButNoOtherThroughIt() {
        Customer customer = ofAcme();
        Customer supplier = entity("supplier");

        inRequest(() -> assertThat(supplier.email()).isEqualTo("none"));
        assertThatThrownBy(() -> inRequest(() -> supplier.changeCustomer("bob@beta.example")))
                .hasMessageContaining("Set the tenant");
        assertThat(customer.email()).isEqualTo(EMAIL);

        supplier.changeCustomer("job@acme.example");
        assertThat(customer.email()).isEqualTo("job@acme.example");
    }

    @Test
    void aRequestWithoutATenantReachesAnEntityWithoutAnOwner() {
        inRequest(() -> entity("customer").change(EMAIL));

        forUser(() -> assertThat(entity("customer").email()).isEqualTo(EMAIL));
    }

    @Test
    void anAdoptedEntityGetsWhatItHasSentToItselfForARequestWithoutATenant() {
        Customer customer = entity("customer");
        inRequest(() -> customer.changeSoon(EMAIL));

        assertThat(as("acme", customer::tenant)).isEqualTo("acme");

        eventually(() -> assertThat(customer.email()).isEqualTo(EMAIL));
    }

    @Test
    void theListenerOfAWebhookReachesTheEntityOfATenant() {
        Customer customer = ofAcme();

        inRequest(() -> forUser(() -> supervisor.events().publish(new Crm.Moved(id, "new@acme.example"))));

        eventually(() -> assertThat(customer.email()).isEqualTo("new@acme.example"));
    }

    @Test
    void anEntityWithoutAnOwnerGoesToTheFirstTenantThatReachesIt() {
        Customer customer = entity("customer");
        customer.change(EMAIL);
        assertThat(customer.tenant()).isNull();

        assertThat(as("acme", customer::tenant)).isEqualTo("acme");
        assertRefused("beta", customer::email);

        customer.remindIn(Duration.ofMillis(500));
        eventually(() -> assertThat(seenBy(id)).contains("reminder for acme"));
        assertRefused("beta", customer::email);
    }

    private static void assertFails(String tenant, Class<? extends Exception> type, ThrowingCallable call) {
        runAs(tenant, () -> assertThatThrownBy(call).isInstanceOf(type));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "reminding"})
    void aCreatingCallThatFailsOrFindsNothingLeavesTheIdFree(String kind) {
        List<Consumer<Invoice>> attempts = List.of(
                invoice -> assertThatThrownBy(invoice::text).isInstanceOf(NoSuchElementException.class),
                invoice -> assertThatThrownBy(invoice::pay).isInstanceOf(NoSuchElementException.class),
                invoice -> assertThatThrownBy(invoice::crash).isInstanceOf(ArithmeticException.class),
                invoice -> assertThat(invoice.find()).isEmpty(),
                Invoice::payLater);
        for (Consumer<Invoice> attempt : attempts) {
            Invoice invoice = supervisor.entity(Invoice.class, id + kind + attempts.indexOf(attempt));
            runAs("beta", () -> attempt.accept(invoice));
            runAs("beta", () -> attempt.accept(invoice));

            assertThat(as("acme", invoice::text)).isEqualTo("acme's invoice");
            assertRefused("beta", invoice::text);
        }
    }

    @Test
    void theNextTenantSeesNothingOfAFailedCreatingCall() {
        Customer customer = entity("customer");
        assertFails("beta", IOException.class, () -> customer.fail("bob@beta.example"));

        assertThat(as("acme", customer::email)).isEqualTo("none");
        assertThat(seenBy(id)).containsExactly("start for beta", "start for acme");
    }

    @Test
    void aFailedCallKeepsAnEntityThatHasSavedOrWasStarted() {
        Customer saved = supervisor.entity("customer", id + "saved", Customer.class);
        assertFails("acme", IOException.class, () -> saved.failAfterCheckpoint(EMAIL));
        Customer keyed = supervisor.entity("customer", id + "keyed", Customer.class);
        assertFails("acme", IOException.class, () -> keyed.failOnce("1"));
        as("acme", () -> supervisor.getOrStart(name, ChildSpec.of("customer")));
        Customer started = entity("customer");
        assertFails("acme", IOException.class, () -> started.fail(EMAIL));
        Customer woken = supervisor.entity("customer", id + "woken", Customer.class);
        runAs("acme", () -> woken.change(EMAIL));
        eventually(() -> assertThat(supervisor.whereis(name + "woken").map(ChildInfo::status))
                .contains(ChildStatus.PASSIVE));
        assertFails("acme", IOException.class, () -> woken.fail("other"));

        List.of(saved, keyed, started, woken).forEach(customer -> assertRefused("beta", customer::email));
        assertThat(woken.email()).isEqualTo(EMAIL);
    }

    @Test
    void theOwnerEndsWithTheEntity() {
        Customer customer = ofAcme();
        assertThat(as("acme", () -> supervisor.terminateChild(name))).isTrue();

        assertThat(as("beta", customer::email)).isEqualTo("none");
        assertRefused("acme", customer::email);
        assertThat(as("beta", () -> supervisor.operations().purge(name))).isTrue();

        assertThat(as("acme", customer::email)).isEqualTo("none");
        assertRefused("beta", customer::email);
    }

    @Test
    void theIdOfAnExpiredEntityIsFree() {
        runAs("acme", () -> entity("visitor").change(EMAIL));
        eventually(() ->
                assertThat(supervisor.whereis(EntityName.of("visitor", id))).isEmpty());

        assertThat(as("beta", entity("visitor")::email)).isEqualTo("none");
    }

    @Test
    void aSharedEntityRunsForEachCaller() {
        Customer supplier = entity("supplier");
        runAs("acme", () -> supplier.change(EMAIL));

        assertThat(as("beta", supplier::email)).isEqualTo(EMAIL);
        assertThat(as("beta", supplier::tenant)).isEqualTo("beta");
        assertThat(supplier.tenant()).isNull();
    }

    @Test
    void aDerivedTenantReplacesThatOfEachCaller() {
        Customer branch = supervisor.entity("branch", "acme/" + id, Customer.class);

        for (String caller : List.of("beta", "acme")) {
            assertThat(as(caller, branch::tenant)).isEqualTo("acme");
        }
        assertThat(as("acme", () -> supervisor.terminateChild(EntityName.of("branch", "acme/" + id))))
                .isTrue();
        assertThat(seenBy("acme/" + id)).containsOnly("start for acme");
    }

    @Test
    void eachTenantHasItsOwnNames() {
        DurableMessages named = supervisor.messages().named(id).after(Duration.ofMillis(500));
        for (String tenant : List.of("acme", "beta", "gamma")) {
            runAs(
                    tenant,
                    () -> named.to("customer", tenant + id, Customer.class).change(tenant));
        }
        supervisor.messages().cancel(id);
        runAs(
                "gamma",
                () -> named.after(Duration.ofDays(1))
                        .to("customer", id, Customer.class)
                        .change("never"));
        runAs("gamma", () -> supervisor.messages().cancel(id));

        for (String tenant : List.of("acme", "beta")) {
            Customer customer = supervisor.entity("customer", tenant + id, Customer.class);
            eventually(() -> assertThat(customer.email()).isEqualTo(tenant));
        }
        awaitDelayed(0);
    }

    private void awaitDelayed(long count) {
        eventually(() -> assertThat(supervisor.operations().messages().backlog().delayed())
                .isEqualTo(count));
    }

    @Test
    void anAdoptedEntityCancelsWhatItHasSentWithoutATenant() {
        Customer customer = entity("customer");
        customer.nudge(id);
        awaitDelayed(1);

        runAs("acme", () -> customer.cancel(id));

        awaitDelayed(0);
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
        supervisor.entity("branch-office", "acme/" + id, Customer.class).nudge(id);
        supervisor.entity("branch-office", "beta/" + id, Customer.class).nudge(id);
        awaitDelayed(2);

        runAs("acme", () -> supervisor.messages().cancel(id));
        awaitDelayed(1);

        runAs("beta", () -> supervisor.messages().cancel(id));
        awaitDelayed(0);
    }
}
