package io.github.distributedsupervisor.boot.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.applications.Applications;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;

/** As behind a router, a replica whose runner still loads the discounts works for nobody else. */
class WarmUpTest {

    private static final Map<String, Pod> PODS = new ConcurrentHashMap<>();
    private static final Queue<String> MAILS = new ConcurrentLinkedQueue<>();

    @RegisterExtension
    final Applications applications = new Applications();

    /** A replica whose runner waits for the test. */
    private static final class Pod {
        final CompletableFuture<ApplicationContext> inRunner = new CompletableFuture<>();
        final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
        final CompletableFuture<Boolean> ready = new CompletableFuture<>();

        void becomeReady() {
            loaded.complete(true);
            ready.orTimeout(1, TimeUnit.MINUTES).join();
        }

        List<String> prices(String prefix) {
            DistributedSupervisor supervisor = inRunner.join().getBean(DistributedSupervisor.class);
            return IntStream.range(0, 20)
                    .mapToObj(i -> supervisor.entity(Cart.class, prefix + i).price())
                    .distinct()
                    .toList();
        }
    }

    static class Discounts implements ApplicationRunner {
        private final ApplicationContext context;
        private final String pod;
        private volatile int price = 100;

        Discounts(ApplicationContext context, @Value("${pod}") String pod) {
            this.context = context;
            this.pod = pod;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            PODS.get(pod).inRunner.complete(context);
            PODS.get(pod).loaded.join();
            price = 90;
        }

        String price() {
            return price + " on " + pod;
        }

        @DurableEventListener("mail")
        public void on(Ordered event) {
            MAILS.add(price());
        }
    }

    record Ordered(int number) {}

    interface Cart {
        String price();
    }

    @Component
    @Scope("prototype")
    @SupervisedEntity("cart")
    static class CartEntity extends EntityChild<String> implements Cart {
        private final Discounts discounts;

        CartEntity(Discounts discounts) {
            super("");
            this.discounts = discounts;
        }

        @Override
        public String price() {
            return discounts.price();
        }
    }

    @Import({Discounts.class, CartEntity.class})
    static class Shop {}

    private Pod start(String name) {
        Pod pod = new Pod();
        PODS.put(name, pod);
        new Thread(() -> {
                    try {
                        applications.start(Shop.class, "pod=" + name);
                        pod.ready.complete(true);
                    } catch (RuntimeException e) {
                        pod.inRunner.completeExceptionally(e);
                        pod.ready.completeExceptionally(e);
                    }
                })
                .start();
        pod.inRunner.orTimeout(2, TimeUnit.MINUTES).join();
        return pod;
    }

    @AfterEach
    void endRunners() {
        PODS.values().forEach(Pod::becomeReady);
    }

    @Test
    void aReplicaGetsWorkWhenItIsReadyOrNoOtherIs() {
        Pod first = start("a");
        assertThat(first.prices("old-")).as("the calls of the first runner").containsExactly("100 on a");

        Pod second = start("b");
        second.becomeReady();

        assertThat(second.prices("new-")).containsExactly("90 on b");
        await().until(() -> second.prices("old-"), List.of("90 on b")::equals);
        assertThat(first.prices("runner-")).containsExactly("90 on b");
        IntStream.range(0, 200).forEach(i -> first.inRunner.join().publishEvent(new Ordered(i)));
        await().until(() -> MAILS.size() == 200);
        assertThat(MAILS).containsOnly("90 on b");

        first.becomeReady();

        assertThat(second.prices("later-")).containsExactlyInAnyOrder("90 on a", "90 on b");
    }
}
