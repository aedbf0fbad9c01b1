package io.github.distributedsupervisor.boot.tenants;

import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

@Tag("slow")
@DirtiesContext
@TestPropertySource(
        properties = {
            "distributed-supervisor.cluster.port=24570",
            "distributed-supervisor.sweep-interval=200ms",
            "customers.sleep=100ms"
        })
class NodeTenantsTest extends TenantContract {

    @Override
    void eventually(Runnable assertion) {
        await().untilAsserted(assertion::run);
    }
}
