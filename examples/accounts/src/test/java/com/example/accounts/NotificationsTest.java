package com.example.accounts;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.transaction.annotation.Transactional;

/** Tests the whole application without a cluster. */
@Transactional
@AutoConfigureTestSupervisor
@SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:notifications")
class NotificationsTest {

    @MockitoBean
    Notifications notifications;

    @Test
    void theOwnerHearsOfATransfer(@Autowired DistributedSupervisor supervisor, @Autowired TestSupervisor test) {
        supervisor.messages().to(Account.class, "rent").receive("savings", 30);

        test.deliver();

        Mockito.verify(notifications).tellOwner(new MoneyArrived("rent", "savings", 30));
    }
}
