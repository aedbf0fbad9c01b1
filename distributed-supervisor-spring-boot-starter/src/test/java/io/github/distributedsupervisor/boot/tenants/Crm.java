package io.github.distributedsupervisor.boot.tenants;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.micrometer.context.ThreadLocalAccessor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Flux;

/** An application with tenants, and without a setting for them. */
@EnableScheduling
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
class Crm {

    /** As in many applications, a new thread has the tenant of the one that creates it. */
    private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    static final Semaphore GATE = new Semaphore(0);

    /** Begins the id of a customer whose start waits for the {@link #GATE}. */
    static final String SLOW = "gated-";

    private static final Map<String, List<String>> SEEN = new ConcurrentHashMap<>();

    /** What the entities with this id have done, each with the tenant that it ran for. */
    static List<String> seenBy(String id) {
        return SEEN.computeIfAbsent(id, any -> new CopyOnWriteArrayList<>());
    }

    static <T> T as(String tenant, Supplier<T> work) {
        TENANT.set(tenant);
        try {
            return work.get();
        } finally {
            TENANT.remove();
        }
    }

    static @Nullable String currentTenant() {
        return TENANT.get();
    }

    static void leaveOnThread(String tenant) {
        TENANT.set(tenant);
    }

    static void runAs(String tenant, Runnable work) {
        as(tenant, () -> {
            work.run();
            return true;
        });
    }

    record Moved(String customer, String email) {}

    record Letter(String address, String text) {}

    /** The tenants and addresses whose letters fail, with a slash between them. */
    static final Set<String> UNREACHABLE = ConcurrentHashMap.newKeySet();

    static class Moves {

        private final ObjectProvider<DistributedSupervisor> supervisor;

        Moves(ObjectProvider<DistributedSupervisor> supervisor) {
            this.supervisor = supervisor;
        }

        @DurableEventListener(value = "letters", key = "#event.address")
        void on(Letter letter) throws IOException {
            if (UNREACHABLE.contains(TENANT.get() + "/" + letter.address())) {
                throw new IOException("unreachable");
            }
            seenBy(letter.address()).add(letter.text() + " for " + TENANT.get());
        }

        @DurableEventListener("moves")
        void on(Moved moved) {
            supervisor
                    .getObject()
                    .entity("supplier", moved.customer(), Customer.class)
                    .changeCustomer(moved.email());
        }
    }

    static class Tenant implements ThreadLocalAccessor<String> {

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public @Nullable String getValue() {
            return TENANT.get();
        }

        @Override
        public void setValue(String tenant) {
            TENANT.set(tenant);
        }

        @Override
        public void setValue() {
            TENANT.remove();
        }
    }

    interface Customer {
        String email();

        void change(String email);

        @Cast
        void changeLater(String email);

        /** Calls the customer that has the same id. */
        void changeCustomer(String email);

        /** Returns the state before. */
        String swap(@RequestKey String key, String email);

        /** Throws an exception if the address is unreachable. */
        void verify();

        /** What the entity takes for its name and its id. */
        List<String> identity();

        /** Sends to itself from a thread without a tenant. */
        void changeFromCallback(String email);

        String confirm(@RequestKey String key);

        String close(@RequestKey String key);

        Flux<String> emails();

        /** Answers when the test has opened the {@link #GATE}. */
        CompletableFuture<String> emailLater(boolean fails);

        void remindIn(Duration delay);

        /** Sends a message with this name, which waits for a day. */
        void nudge(String name);

        void cancel(String name);

        void cancelInReminder(String name);

        @Nullable
        String tenant();
    }

    @SupervisedEntity(value = "customer", passivateAfter = "${customers.sleep:2m}")
    static class CustomerEntity extends EntityChild<String> implements Customer {

        private static final String CANCEL = "cancel ";

        CustomerEntity() {
            super("none");
        }

        @Override
        public void onStart(ChildContext context) {
            seenBy(id()).add("start for " + TENANT.get());
            if (id().startsWith(SLOW)) {
                GATE.acquireUninterruptibly();
            }
        }

        @Override
        public void onSchedule(Due due) {
            seenBy(id()).add("reminder for " + TENANT.get());
            if (due.name().startsWith(CANCEL)) {
                cancel(due.name().substring(CANCEL.length()));
            }
        }

        @Override
        public String email() {
            return state();
        }

        @Override
        public void change(String email) {
            setState(email);
        }

        @Override
        public void changeLater(String email) {
            setState(email);
        }

        @Override
        public void changeCustomer(String email) {
            context().supervisor().entity("customer", id(), Customer.class).change(email);
        }

        @Override
        public String swap(String key, String email) {
            String before = state();
            setState(email);
            return before;
        }

        @Override
        public void verify() {
            if (UNREACHABLE.contains(TENANT.get() + "/" + id())) {
                throw new IllegalStateException("unreachable");
            }
        }

        @Override
        public List<String> identity() {
            return List.of(context().name(), id());
        }

        @Override
        public void changeFromCallback(String email) {
            Customer self = context().self().as(Customer.class);
            new Thread(null, () -> self.changeLater(email), "callback", 0, false).start();
        }

        @Override
        public String confirm(String key) {
            return state();
        }

        @Override
        public String close(String key) {
            context().terminate();
            return state();
        }

        @Override
        public Flux<String> emails() {
            return Flux.just(state());
        }

        @Override
        public CompletableFuture<String> emailLater(boolean fails) {
            GATE.acquireUninterruptibly();
            return fails
                    ? CompletableFuture.failedFuture(new IOException("refused"))
                    : CompletableFuture.completedFuture(state());
        }

        @Override
        public void remindIn(Duration delay) {
            context().remind("call back", delay);
        }

        @Override
        public void nudge(String name) {
            messages()
                    .named(name)
                    .after(Duration.ofDays(1))
                    .to("customer", name, Customer.class)
                    .change("nudged");
        }

        @Override
        public void cancel(String name) {
            messages().cancel(name);
        }

        @Override
        public void cancelInReminder(String name) {
            context().remind(CANCEL + name, Duration.ofMillis(100));
        }

        @Override
        public @Nullable String tenant() {
            return TENANT.get();
        }
    }

    @SupervisedEntity(value = "visitor", passivateAfter = "100ms", expireAfter = "1s")
    static class Visitor extends CustomerEntity {}

    @SupervisedEntity(value = "supplier", sharedByTenants = true, passivateAfter = "${customers.sleep:2m}")
    static class SharedSupplier extends CustomerEntity {}

    @SupervisedEntity(value = "watched", passivateAfter = "")
    static class Watched extends CustomerEntity {

        @Scheduled(fixedDelay = 100)
        void look() {
            seenBy(id()).add("timer for " + TENANT.get());
        }
    }

    @SupervisedEntity("branch")
    static class Branch extends CustomerEntity {}

    @SupervisedEntity(value = "branch-office", sharedByTenants = true)
    static class SharedBranch extends CustomerEntity {}

    @Bean
    Moves moves(ObjectProvider<DistributedSupervisor> supervisor) {
        return new Moves(supervisor);
    }

    @Bean
    Tenant tenant() {
        return new Tenant();
    }

    @Bean
    DistributedSupervisorCustomizer tenantOfBranches() {
        return builder -> builder.deriveContext(
                "tenant", (type, id) -> type.startsWith("branch") ? id.substring(0, id.indexOf('/')) : null);
    }
}
