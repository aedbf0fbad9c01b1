package io.github.distributedsupervisor.boot.modular.billing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.modular.catalog.Article;
import io.github.distributedsupervisor.boot.modular.stock.Shelf;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.modulith.test.ApplicationModuleTest;

@ApplicationModuleTest
@AutoConfigureTestSupervisor
class BillingModuleTest {
    @Test
    void usesTheEventsValuesAndReceiversOfAModuleThatIsNotStarted(
            @Autowired ApplicationContext context,
            @Autowired DistributedSupervisor supervisor,
            @Autowired TestSupervisor test) {
        Article tea = new Article("tea");
        context.publishEvent(new Shelf.Shipped("1", tea));

        test.deliver();

        assertThat(supervisor.entity(Billing.Invoice.class, "1").articles()).containsExactly(tea);
        assertThat(test.sentMessages()).singleElement().asString().contains("refill", "tea");
    }
}
