package io.github.distributedsupervisor.boot.parity;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Clock;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.transaction.support.TransactionTemplate;

/** The context that the tests of {@link Loyalty} share. */
@ContextConfiguration(classes = Loyalty.class) // in @SpringBootTest, each depth of subclass would get its own context
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "logging.level.io.github.distributedsupervisor.internal.calls.CallerTransactions=warn",
            "distributed-supervisor.propagate-except=io.github.distributedsupervisor.boot.parity.Loyalty.TENANT"
        })
abstract class LoyaltyTests {

    static final String NO_VALUES = "tenant=null locale=null request=false user=null mdc=";

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @Autowired
    Loyalty.Buyers buyers;

    @Autowired
    TransactionTemplate template;

    @Autowired
    Clock clock;

    @MockitoBean
    Loyalty.Reports reports;

    Loyalty.Card card(String id) {
        return supervisor.entity(Loyalty.Card.class, id);
    }

    Loyalty.Card existing(String id) {
        return supervisor.existingEntity(Loyalty.Card.class, id);
    }

    static void logIn() {
        Loyalty.TENANT.set("acme");
        LocaleContextHolder.setLocale(Locale.GERMAN);
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", ""));
        MDC.put("trace", "7");
    }

    @AfterEach
    void logOut() {
        Loyalty.TENANT.remove();
        LocaleContextHolder.resetLocaleContext();
        SecurityContextHolder.clearContext();
        MDC.clear();
    }
}
