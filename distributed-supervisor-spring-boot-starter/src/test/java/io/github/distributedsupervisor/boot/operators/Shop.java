package io.github.distributedsupervisor.boot.operators;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.Transactional;

/** An application whose tenant is a record. */
@EnableAutoConfiguration
@Configuration(proxyBeanMethods = false)
class Shop {

    static final ThreadLocal<Org> TENANT = new InheritableThreadLocal<>();

    static final CompletableFuture<String> LATE = new CompletableFuture<>();

    record Org(String id) {}

    static <T> T as(String tenant, Supplier<T> work) {
        Org before = TENANT.get();
        TENANT.set(new Org(tenant));
        try {
            return work.get();
        } finally {
            TENANT.set(before);
        }
    }

    static void runAs(String tenant, Runnable work) {
        as(tenant, () -> {
            work.run();
            return true;
        });
    }

    interface Cart {
        void put(String item);

        void fail();

        CompletableFuture<String> later();

        /** The item, and the tenant for which the entity runs. */
        String describe();

        @Nullable
        String nameInLog();
    }

    @SupervisedEntity("cart")
    static class CartEntity extends EntityChild<String> implements Cart {

        CartEntity() {
            super("nothing");
        }

        @Override
        @Transactional
        public void put(String item) {
            setState(item);
        }

        @Override
        public void fail() {
            throw new IllegalStateException("broken");
        }

        @Override
        public CompletableFuture<String> later() {
            return LATE;
        }

        @Override
        public String describe() {
            return state() + " for " + TENANT.get().id();
        }

        @Override
        public @Nullable String nameInLog() {
            return MDC.get("child");
        }
    }

    static class Tenant implements ThreadLocalAccessor<Org> {

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public @Nullable Org getValue() {
            return TENANT.get();
        }

        @Override
        public void setValue(Org tenant) {
            TENANT.set(tenant);
        }

        @Override
        public void setValue() {
            TENANT.remove();
        }
    }

    @Bean
    Tenant tenant() {
        return new Tenant();
    }
}
