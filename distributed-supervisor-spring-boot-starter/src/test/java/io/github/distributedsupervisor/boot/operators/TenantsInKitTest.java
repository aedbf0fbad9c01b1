package io.github.distributedsupervisor.boot.operators;

import static io.github.distributedsupervisor.boot.operators.Shop.as;
import static io.github.distributedsupervisor.boot.operators.Shop.runAs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.operators.Shop.Cart;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.SentMessage;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** The test's thread has the tenant acme, and the kit still works for all. */
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Shop.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class TenantsInKitTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @BeforeEach
    void setTenant() {
        Shop.TENANT.set(new Shop.Org("acme"));
    }

    @AfterEach
    void removeTenant() {
        Shop.TENANT.remove();
    }

    private Cart send(String id) {
        return supervisor.messages().to(Cart.class, id);
    }

    @Test
    void keepsTheRegistrationsOfTenantsApart() {
        IntSupplier socket = supervisor.child("socket:1", IntSupplier.class);
        supervisor.register("socket:1", IntSupplier.class, () -> 1);
        runAs("globex", () -> supervisor.register("socket:1", IntSupplier.class, () -> 2));

        assertThat(socket.getAsInt()).isOne();
        runAs("globex", () -> assertThat(socket.getAsInt()).isEqualTo(2));
    }

    @Test
    void theCallbackOfALateAnswerHasTheContextOfItsCaller() {
        MDC.put("request", "7");
        CompletableFuture<String> seen = supervisor
                .entity(Cart.class, "42")
                .later()
                .thenApply(answer -> answer + " for " + Shop.TENANT.get() + " in request " + MDC.get("request"));
        MDC.remove("request");

        runAs("globex", () -> {
            Shop.LATE.complete("late");
            test.advance(Duration.ZERO);
        });

        assertThat(seen).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("late for Org[id=acme] in request 7");
    }

    @Test
    void tellsForWhichTenantAMessageWasSent() {
        supervisor.messages().to(Cart.class, "42").put("hat");

        assertThat(test.sentMessages("acme")).extracting(SentMessage::id).containsExactly("42");
        assertThat(test.sentMessages("globex")).isEmpty();
    }

    @Test
    void deliversAndResetsForAllTenantsWhateverTheLengthOfTheirNames() {
        String id = "/".repeat(128);
        String tenant = "a tenant whose id is too long to be a part of a name";
        send(id).put("hat");
        runAs(tenant, () -> send(id).put("cap"));

        SentMessage hat = new SentMessage("cart", id, "put", List.of("hat"), Duration.ZERO);
        SentMessage cap = new SentMessage("cart", id, "put", List.of("cap"), Duration.ZERO);
        assertThat(test.sentMessages()).containsExactly(hat, cap);
        assertThat(test.sentMessages("acme")).containsExactly(hat);
        assertThat(test.sentMessages(tenant)).containsExactly(cap);

        Cart cart = supervisor.entity(Cart.class, id);
        test.advance(Duration.ofHours(1));
        assertThat(cart.describe()).isEqualTo("hat for acme");
        assertThat(as(tenant, cart::describe)).startsWith("cap");
        test.reset();
        assertThat(as(tenant, cart::describe)).startsWith("nothing");
    }

    @Test
    void listsTheFailuresOfAllTenants() {
        send("1").fail();
        runAs("beta", () -> send("1").fail());

        assertThatThrownBy(test::deliver).isInstanceOf(AssertionError.class);
        assertThat(test.failedMessages())
                .extracting(FailedMessage::receiver)
                .containsExactly("cart:1", EntityName.ofTenant("beta", "cart:1"));
    }

    @Test
    void aProbeTakesANameWithATenant() {
        ChildProbe<Shop.CartEntity> probe = ChildProbe.of(Shop.CartEntity.class)
                .spec(spec -> spec.name(EntityName.ofTenant("acme", "cart:1")))
                .start();

        probe.as(Cart.class).put("hat");

        assertThat(probe.as(Cart.class).describe()).isEqualTo("hat for acme");
    }
}
