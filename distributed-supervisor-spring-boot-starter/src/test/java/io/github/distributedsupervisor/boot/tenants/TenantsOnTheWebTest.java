package io.github.distributedsupervisor.boot.tenants;

import static io.github.distributedsupervisor.boot.tenants.Crm.as;
import static io.github.distributedsupervisor.boot.tenants.Crm.runAs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.tenants.Crm.Customer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;

/** A request needs a tenant, and an operator names one. */
@Tag("slow")
@DirtiesContext
@SpringBootTest(
        classes = {Crm.class, TenantsOnTheWebTest.Emails.class},
        properties = {
            "spring.main.web-application-type=servlet",
            "distributed-supervisor.cluster.port=24590",
            "management.endpoints.web.exposure.include=supervisor",
            "management.endpoint.supervisor.access=unrestricted"
        })
class TenantsOnTheWebTest {

    @RestController
    record Emails(DistributedSupervisor supervisor) {

        @GetMapping("/email")
        String email() {
            return supervisor.entity("customer", "7", Customer.class).email();
        }
    }

    @Test
    void onlyTheRequestOfTheApplicationIsRefused(
            @Autowired DistributedSupervisor supervisor, @Autowired WebApplicationContext context) throws Exception {
        MockMvc web = MockMvcBuilders.webAppContextSetup(context).build();
        Customer customer = supervisor.entity("customer", "7", Customer.class);
        runAs("acme", () -> customer.change("ann@acme.example"));

        web.perform(get("/email")).andExpect(status().isNotFound());

        assertThat(as("acme", customer::email)).isEqualTo("ann@acme.example");
        web.perform(delete("/actuator/supervisor/customer:~(acme)7")).andExpect(status().is2xxSuccessful());
        assertThat(as("acme", customer::email)).isEqualTo("none");
    }
}
