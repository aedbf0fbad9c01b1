package com.example.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** Tests the controller with real accounts, and without a database. */
@WebMvcTest
@AutoConfigureTestSupervisor
@MockitoBean(types = Bookings.class)
class AccountControllerTest {

    @Autowired
    MockMvcTester mvc;

    @Test
    void aRepeatedDepositCountsOnce() {
        assertThat(mvc.put().uri("/accounts/savings")).hasStatusOk();

        for (int i = 0; i < 2; i++) {
            assertThat(mvc.post().uri("/accounts/savings/deposits?amount=100").header("Idempotency-Key", "first"))
                    .hasBodyTextEqualTo("{\"balance\":100}");
        }
    }

    @Test
    void anUnknownAccountIsNotFound() {
        assertThat(mvc.get().uri("/accounts/savings")).hasStatus(404);
    }
}
