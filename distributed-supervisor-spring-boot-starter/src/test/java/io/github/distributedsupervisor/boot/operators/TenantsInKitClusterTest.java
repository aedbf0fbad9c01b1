package io.github.distributedsupervisor.boot.operators;

import static io.github.distributedsupervisor.boot.operators.Shop.as;
import static io.github.distributedsupervisor.boot.operators.Shop.runAs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.operators.Shop.Cart;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@SupervisorClusterTest(nodes = 1, classes = Shop.class, database = true)
class TenantsInKitClusterTest {

    @Test
    void aNameMeansTheEntityOfTheTestsTenantAndTheChecksSeeAll(SupervisorCluster cluster) {
        Cart cart = cluster.supervisor().entity(Cart.class, "a/1");
        String ofBeta = EntityName.ofTenant("beta", "cart:a/1");
        runAs("beta", () -> cart.put("cap"));
        assertThatThrownBy(() -> cluster.failNextCommit("cart:a/1")).isInstanceOf(OtherTenantException.class);

        runAs("acme", () -> {
            cart.put("hat");
            assertThat(cluster.awaitRunning("cart:a/1").node()).isZero();
            assertThat(cluster.awaitRunning(ofBeta).node()).isZero();

            cluster.failNextCommit("cart:a/1");
            runAs("beta", () -> cart.put("scarf"));
            assertThatThrownBy(() -> cart.put("glove")).hasStackTraceContaining("the test has failed this commit");
            cluster.loseAnswers(ofBeta, 1);
            assertThat(cart.describe()).isEqualTo("hat for acme");
            assertThatThrownBy(() -> as("beta", cart::describe)).isInstanceOf(OutcomeUnknownException.class);

            cluster.verify();
        });
    }
}
