package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Scope;

/** A purge waits for each attempt at an event of its child, whichever instance of the listener has begun it. */
@Tag("slow")
class PurgedPublisherTest extends Nodes {

    record Signed(int number) {}

    static class Listener {
        private final Endpoints endpoints;

        Listener(Endpoints endpoints) {
            this.endpoints = endpoints;
        }

        @DurableEventListener("welcome")
        void on(Signed event) throws Exception {
            endpoints.call("welcome", event.number());
        }
    }

    public interface Customer {
        void sign(int number);
    }

    @Scope("prototype")
    @SupervisedEntity("customer")
    static class CustomerEntity extends EntityChild<Integer> implements Customer {

        CustomerEntity() {
            super(0);
        }

        @Override
        public void sign(int number) {
            context().supervisor().events().publish(new Signed(number));
        }
    }

    private DistributedSupervisor node() {
        return start(
                        Listener.class,
                        "spring.main.sources=" + CustomerEntity.class.getName(),
                        "distributed-supervisor.drain-timeout=2s")
                .getBean(DistributedSupervisor.class);
    }

    /** The first attempt runs on the node of the listener, and the second on the other one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPurgeWaitsForAnAttemptThatHasOutlivedItsListener(boolean isLent) throws Exception {
        DistributedSupervisor supervisor = node();
        node();
        Semaphore end = new Semaphore(0);
        endpoints.behaviour = (key, number) -> end.acquireUninterruptibly();
        CompletableFuture<?> purge;
        try {
            supervisor.entity(Customer.class, "first").sign(1);
            await().until(() -> endpoints.open() == 1);
            supervisor.entity(Customer.class, "second").sign(2);
            await().until(() -> endpoints.open() == 2);
            supervisor.operations().messages().pause("welcome");
            supervisor.terminateChild("welcome:events");

            String name = isLent ? "customer:second" : "customer:first";
            purge = CompletableFuture.runAsync(() -> supervisor.operations().purge(name));

            await().during(Duration.ofSeconds(2)).until(() -> !purge.isDone());
        } finally {
            end.release(100);
        }
        purge.get();
        assertThat(endpoints.acceptedBy("welcome")).contains(isLent ? 2 : 1);
    }
}
