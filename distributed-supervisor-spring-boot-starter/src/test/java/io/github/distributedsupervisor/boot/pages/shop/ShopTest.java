package io.github.distributedsupervisor.boot.pages.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.pages.shop.Shop.Account;
import io.github.distributedsupervisor.boot.pages.shop.Shop.Cart;
import io.github.distributedsupervisor.boot.pages.shop.Shop.Checkout;
import io.github.distributedsupervisor.boot.pages.shop.Shop.CustomerOperations;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.web.server.ResponseStatusException;

/** The guide's fragments do what the guide says of them. */
@SpringBootTest(classes = ShopTest.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
@AutoConfigureTestSupervisor
@DirtiesContext
class ShopTest {

    @EnableAutoConfiguration
    @EnableCaching
    @EnableScheduling
    @Import({
        Shop.Journal.class,
        Shop.Confirmations.class,
        Shop.Invoices.class,
        Shop.Customers.class,
        Shop.Orders.class,
        Shop.Sales.class
    })
    static class Application {
        @Bean
        Shop.Payments payments() {
            return new Shop.Payments(new AtomicBoolean());
        }

        @Bean
        CacheManager caches() {
            return new ConcurrentMapCacheManager();
        }
    }

    private final String id = "ann";

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @Autowired
    Shop.Journal journal;

    @MockitoBean
    Shop.Provider provider;

    @BeforeEach
    void createTables(@Autowired JdbcClient jdbc) {
        jdbc.sql("drop table if exists journal, customer").update();
        jdbc.sql("create table journal (id serial, line varchar(40))").update();
        jdbc.sql("create table customer (id varchar(10) primary key, name varchar(10))")
                .update();
    }

    @Test
    void onlyEntityCreatesACart() {
        assertThatExceptionOfType(ChildNotFoundException.class)
                .isThrownBy(() -> supervisor.existingEntity(Cart.class, id).summary());

        supervisor.entity(Cart.class, id).add("tea");

        assertThat(supervisor.existingEntity(Cart.class, id).summary()).isEqualTo("tea");
        Cart cart = supervisor
                .ref(EntityName.of("cart", id))
                .timeout(Duration.ofMinutes(2))
                .as(Cart.class);
        assertThat(cart.summary()).isEqualTo("tea");
    }

    @Test
    void onlyABusinessExceptionUsesUpTheKey(@Autowired Shop.Payments payments) {
        Cart cart = supervisor.entity(Cart.class, id);
        assertThatExceptionOfType(ResponseStatusException.class).isThrownBy(() -> cart.checkOut("first"));
        cart.add("tea");
        assertThatExceptionOfType(ResponseStatusException.class).isThrownBy(() -> cart.checkOut("first"));

        payments.down().set(true);
        assertThatExceptionOfType(RetryLaterException.class).isThrownBy(() -> cart.checkOut("second"));
        payments.down().set(false);
        assertThat(cart.checkOut("second")).isEqualTo("tea");

        cart.add("recalled");
        assertThatIllegalStateException().isThrownBy(() -> cart.checkOut("third"));
        assertThat(cart.summary()).isEqualTo("tea, recalled");
    }

    @Test
    void aFailedMailIsRetriedWithTheSameKey() {
        doThrow(new IllegalStateException("the provider is down"))
                .doNothing()
                .when(provider)
                .send(any(), any());
        Cart cart = supervisor.entity(Cart.class, id);
        cart.add("tea");
        cart.checkOut("key");

        test.advance(Duration.ofDays(1));
        test.runJob("billing");

        ArgumentCaptor<String> keys = ArgumentCaptor.forClass(String.class);
        verify(provider, times(2)).send(eq("tea"), keys.capture());
        assertThat(keys.getAllValues()).containsOnly(keys.getValue());
        assertThat(journal.lines()).containsExactly("invoice tea", "billed");
    }

    @Test
    void theCacheKeyHasTheIdAndTheArgument() {
        assertThat(supervisor.entity(Cart.class, "ann").price("a")).isEqualTo(3);
        assertThat(supervisor.entity(Cart.class, "ann").price("ab")).isEqualTo(6);
        assertThat(supervisor.entity(Cart.class, "barbara").price("a")).isEqualTo(7);
    }

    @Test
    void anEntityOfExistingRowsForgetsAChangeThatRolledBack(@Autowired Shop.Customers customers) {
        customers.save(new Shop.Customer(id, "Ann"));
        CustomerOperations customer = supervisor.entity(CustomerOperations.class, id);
        customer.rename("Anne");

        assertThatExceptionOfType(DataIntegrityViolationException.class)
                .isThrownBy(() -> customer.rename("too long for the column"));

        assertThat(customer.name()).isEqualTo("Anne");
        assertThatExceptionOfType(ResponseStatusException.class)
                .isThrownBy(() ->
                        supervisor.entity(CustomerOperations.class, "unknown").name())
                .satisfies(e -> assertThat(e.getStatusCode()).isEqualTo(HttpStatus.NOT_FOUND));
    }

    @Test
    void anOrderReservesAtOnceAndExpiresLater(@Autowired Shop.Sales sales) {
        sales.place(new Shop.Order("1", "tea"));

        test.advance(Duration.ofDays(2));
        assertThat(journal.lines()).containsExactly("order 1", "reserved 1");

        test.advance(Duration.ofDays(1));
        assertThat(journal.lines()).containsExactly("order 1", "reserved 1", "expired");
    }

    @Test
    void aMessageToAMissingEntityIsDropped() {
        supervisor
                .messages()
                .after(Duration.ofDays(3))
                .toExisting(Checkout.class, id)
                .expire();

        test.advance(Duration.ofDays(4));

        assertThat(test.sentMessages()).hasSize(1);
        assertThat(test.failedMessages()).isEmpty();
        assertThat(journal.lines()).isEmpty();
    }

    @Test
    void aTransferChangesBothAccounts() {
        supervisor.entity(Account.class, "savings").transfer("rent", 30);

        test.deliver();

        assertThat(supervisor.entity(Account.class, "savings").balance()).isEqualTo(-30);
        assertThat(supervisor.entity(Account.class, "rent").balance()).isEqualTo(30);
    }
}
