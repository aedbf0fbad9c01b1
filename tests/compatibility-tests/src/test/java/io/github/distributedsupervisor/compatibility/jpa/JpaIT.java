package io.github.distributedsupervisor.compatibility.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.distributedsupervisor.compatibility.FullPool;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.test.SupervisorCluster;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JpaIT {

    private static final int REQUESTS = 30;

    private static SupervisorCluster cluster;

    private final String id = UUID.randomUUID().toString();
    private final Cart cart = cluster.supervisor(0).entity("cart", id, Cart.class);

    @BeforeAll
    static void start() {
        cluster = Shop.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void duplicateAtTheFlushLeavesOneLine() {
        cart.add(id);

        assertThatThrownBy(() -> cart.add(id)).hasMessageContaining("answered with org.springframework.dao");

        assertThat(cart.lines()).containsExactly(id);
    }

    @ParameterizedTest
    @EnumSource
    void failedCheckOutKeepsTheCart(Cart.Fault fault) {
        assumeTrue(System.getProperty(Shop.POSTGRESQL) != null
                || fault == Cart.Fault.DUPLICATE_AT_FLUSH
                || fault == Cart.Fault.STALE_VERSION);
        cart.add(id);

        assertThatThrownBy(() -> cart.checkOut(id, fault)).hasMessageContaining("org.springframework");

        assertThat(cart.lines()).containsExactly(id);
    }

    @ParameterizedTest
    @EnumSource
    void entityInAStateIsToldToKeepItsId(Cart.Kept what) {
        cart.add(id);

        assertThatThrownBy(() -> cart.keep(id, what))
                .hasMessageContaining("keep the id")
                .hasMessageNotContaining("message-packages");

        assertThat(cart.lines()).containsExactly(id);
    }

    @Test
    void entityOfAnotherPackageIsToldToKeepItsId() {
        DefaultCodec codec = new DefaultCodec(getClass().getClassLoader(), Set.of());

        assertThatThrownBy(() -> codec.encode(new Article(id)))
                .hasMessageContaining("keep the id")
                .hasMessageNotContaining("message-packages");
    }

    @Test
    void requestsThatHoldAllConnectionsAreToldOfThePool() throws InterruptedException {
        cart.add(id);
        int host = cluster.awaitRunning("cart:" + id).node();

        assertThat(failuresOfRequests(host, true, Duration.ofSeconds(2)))
                .isNotEmpty()
                .allSatisfy(failure -> assertThat(failure)
                        .isInstanceOfAny(ChildCallTimeoutException.class, ChildUnavailableException.class)
                        .hasMessageContainingAll("pool 'shop'", "all 10 connections", "outside transactions"));
        assertThat(failuresOfRequests(host, false, Duration.ofMinutes(1))).isEmpty();
    }

    /** Each request reads an entity and then calls the child. Its own entity manager may still be open. */
    private List<Throwable> failuresOfRequests(int node, boolean keepsOpen, Duration timeout)
            throws InterruptedException {
        EntityManagerFactory factory = cluster.node(node).applicationContext().getBean(EntityManagerFactory.class);
        Cart called =
                cluster.supervisor(node).ref("cart:" + id).timeout(timeout).as(Cart.class);
        FullPool pool = new FullPool();
        Runnable request = () -> {
            try (EntityManager entities = factory.createEntityManager()) {
                entities.find(Article.class, id);
                if (keepsOpen) {
                    pool.awaitOtherHolders();
                    called.lines();
                }
            }
            if (!keepsOpen) {
                called.lines();
            }
        };
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        List<Thread> threads =
                Stream.generate(() -> new Thread(request)).limit(REQUESTS).toList();
        threads.forEach(thread -> thread.setUncaughtExceptionHandler((any, failure) -> failures.add(failure)));
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        return failures;
    }
}
