package io.github.distributedsupervisor.boot.tenants;

import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.time.Duration;

@AutoConfigureTestSupervisor
class KitTenantsTest extends TenantContract {

    @Override
    void eventually(Runnable assertion) {
        test.advance(Duration.ofMinutes(3));
        assertion.run();
    }
}
