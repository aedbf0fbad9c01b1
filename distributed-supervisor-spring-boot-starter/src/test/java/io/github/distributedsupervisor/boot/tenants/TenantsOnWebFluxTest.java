package io.github.distributedsupervisor.boot.tenants;

import static io.github.distributedsupervisor.boot.tenants.Crm.runAs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.tenants.Crm.Customer;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A request of WebFlux needs a tenant on each of its threads. */
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Crm.class, properties = "spring.main.web-application-type=reactive")
class TenantsOnWebFluxTest {

    @BeforeEach
    void propagate() {
        Hooks.enableAutomaticContextPropagation();
    }

    @AfterEach
    void stopPropagating() {
        Hooks.disableAutomaticContextPropagation();
    }

    @Test
    void aRequestWithoutATenantIsRefused(
            @Autowired DistributedSupervisor supervisor, @Autowired WebFilter supervisorRequests) {
        Customer customer = supervisor.entity("customer", "7", Customer.class);
        runAs("acme", () -> customer.change("ann@acme.example"));
        Mono<String> email = Mono.delay(Duration.ofMillis(1))
                .publishOn(Schedulers.boundedElastic())
                .map(tick -> customer.email());

        Mono<Void> request = supervisorRequests.filter(
                MockServerWebExchange.from(MockServerHttpRequest.get("/email")), exchange -> email.then());

        assertThatThrownBy(request::block).isInstanceOf(OtherTenantException.class);
        assertThat(email.block()).isEqualTo("ann@acme.example");
    }
}
