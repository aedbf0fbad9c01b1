package io.github.distributedsupervisor.boot.pages.shop;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;
import org.springframework.web.server.ResponseStatusException;

/** An application with the guide's entities, messages, listeners and jobs. Each effect is a row in {@link Journal}. */
final class Shop {

    private Shop() {}

    record Journal(JdbcClient jdbc) {
        void write(String line) {
            jdbc.sql("insert into journal (line) values (?)").param(line).update();
        }

        List<String> lines() {
            return jdbc.sql("select line from journal order by id")
                    .query(String.class)
                    .list();
        }
    }

    // ---- a cart and its listeners

    interface Cart {
        void add(String article);

        String summary();

        String checkOut(@RequestKey String key);

        int price(String sku);
    }

    static class CartState {
        final List<String> items = new ArrayList<>();

        String summary() {
            return String.join(", ", items);
        }
    }

    record OrderPlaced(String articles) {}

    record Payments(AtomicBoolean down) {
        boolean isAvailable() {
            return !down.get();
        }
    }

    @SupervisedEntity(value = "cart", expireAfter = "30d")
    static class CartChild extends EntityChild<CartState> implements Cart {
        private final Payments payments;
        private final ApplicationEventPublisher events;

        CartChild(Payments payments, ApplicationEventPublisher events) {
            super(new CartState());
            this.payments = payments;
            this.events = events;
        }

        @Override
        public void add(String article) {
            state().items.add(article);
        }

        @Override
        public String summary() {
            return state().summary();
        }

        @Override
        @Transactional
        public String checkOut(String key) {
            if (state().summary().isEmpty()) {
                throw new ResponseStatusException(HttpStatus.CONFLICT);
            }
            if (!payments.isAvailable()) {
                throw new RetryLaterException("payments are down");
            }
            Assert.state(!state().items.contains("recalled"), "an article is recalled");
            String articles = state().summary();
            events.publishEvent(new OrderPlaced(articles));
            return articles;
        }

        public String cacheKey() {
            return id();
        }

        @Override
        @Cacheable(cacheNames = "prices", key = "{target.cacheKey(), #sku}")
        public int price(String sku) {
            return id().length() * sku.length();
        }
    }

    interface Provider {
        void send(String articles, String idempotencyKey);
    }

    @Component
    static class Confirmations {
        private final Provider provider;

        Confirmations(Provider provider) {
            this.provider = provider;
        }

        @DurableEventListener(value = "confirmation-mail", concurrency = 8, rate = "50/s")
        void send(OrderPlaced event) {
            provider.send(event.articles(), DurableEvent.id());
        }
    }

    static class Invoices {
        private final Journal journal;

        Invoices(Journal journal) {
            this.journal = journal;
        }

        @DurableEventListener("invoice")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void on(OrderPlaced event) {
            journal.write("invoice " + event.articles());
        }

        @Scheduled(cron = "0 0 6 1 * *")
        @OncePerCluster("billing")
        @Transactional
        void bill() {
            journal.write("billed");
        }
    }

    // ---- an entity that uses existing rows

    static class Customer {
        final String id;
        String name;

        Customer(String id, String name) {
            this.id = id;
            this.name = name;
        }

        void setName(String name) {
            this.name = name;
        }
    }

    record Customers(JdbcClient jdbc) {
        Optional<Customer> findById(String id) {
            return jdbc.sql("select name from customer where id = ?")
                    .param(id)
                    .query((row, number) -> new Customer(id, row.getString(1)))
                    .optional();
        }

        Customer save(Customer customer) {
            jdbc.sql("merge into customer key (id) values (?, ?)")
                    .params(customer.id, customer.name)
                    .update();
            return customer;
        }
    }

    interface CustomerOperations {
        void rename(String name);

        String name();
    }

    @SupervisedEntity(value = "customer", answers = ResponseStatusException.class)
    static class CustomerChild implements CustomerOperations, Child {
        private final Customers customers;
        private Customer customer;

        CustomerChild(Customers customers) {
            this.customers = customers;
        }

        @Override
        public void onStart(ChildContext context) {
            customer = customers
                    .findById(context.id())
                    .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        }

        @Override
        @Transactional
        public void rename(String name) {
            customer.setName(name);
            customer = customers.save(customer); // needed, because it is detached
        }

        @Override
        public String name() {
            return customer.name;
        }
    }

    // ---- durable messages

    record Order(String id, String article) {}

    record Orders(Journal journal) {
        void save(Order order) {
            journal.write("order " + order.id());
        }
    }

    static class Sales {
        private final Orders orders;
        private final DistributedSupervisor supervisor;

        Sales(Orders orders, DistributedSupervisor supervisor) {
            this.orders = orders;
            this.supervisor = supervisor;
        }

        @Transactional
        void place(Order order) {
            orders.save(order);
            supervisor.messages().to(Stock.class, order.article()).reserve(order.id());
            supervisor
                    .messages()
                    .after(Duration.ofDays(3))
                    .to(Checkout.class, order.id())
                    .expire();
        }
    }

    interface Stock {
        void reserve(String order);
    }

    interface Checkout {
        void expire();
    }

    @SupervisedEntity("stock")
    static class StockChild implements Stock, Child {
        private final Journal journal;

        StockChild(Journal journal) {
            this.journal = journal;
        }

        @Override
        @Transactional
        public void reserve(String order) {
            journal.write("reserved " + order);
        }
    }

    @SupervisedEntity("checkout")
    static class CheckoutChild implements Checkout, Child {
        private final Journal journal;

        CheckoutChild(Journal journal) {
            this.journal = journal;
        }

        @Override
        @Transactional
        public void expire() {
            journal.write("expired");
        }
    }

    interface Account {
        void transfer(String to, long cents);

        void credit(long cents);

        long balance();
    }

    static class Balance {
        long cents;

        void withdraw(long amount) {
            cents -= amount;
        }
    }

    @SupervisedEntity("account")
    static class AccountChild extends EntityChild<Balance> implements Account {

        AccountChild() {
            super(new Balance());
        }

        @Override
        public void transfer(String to, long cents) {
            state().withdraw(cents);
            messages().to(Account.class, to).credit(cents);
        }

        @Override
        public void credit(long cents) {
            state().cents += cents;
        }

        @Override
        public long balance() {
            return state().cents;
        }
    }
}
