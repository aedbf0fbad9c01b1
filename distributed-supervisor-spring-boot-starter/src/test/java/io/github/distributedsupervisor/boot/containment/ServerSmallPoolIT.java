package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with a pool of five connections. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerSmallPoolIT extends RunningPlant {

    @Override
    List<String> database() {
        return Stream.concat(Clusters.server().stream(), Stream.of("spring.datasource.hikari.maximum-pool-size=5"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain Spring", "jobs"})
    void twoLongJobsLeaveTheIdleConnectionsToOtherWork(String runner) throws Exception {
        CompletableFuture<Boolean> provider = new CompletableFuture<>();
        TransactionTemplate transaction = bean(TransactionTemplate.class);
        try {
            for (String job : List.of("transactional-job", "second-job")) {
                if (runner.equals("jobs")) {
                    Plant.STEPS.put(job, provider::join);
                    runNow(job);
                } else {
                    var unused = request(() -> transaction.execute(status -> provider.join()));
                }
            }
            await().until(() -> provider.getNumberOfDependents() == 2);

            awaitOtherWork();

            assertThat(provider.getNumberOfDependents()).isEqualTo(2);
        } finally {
            provider.complete(true);
        }
        cluster.awaitMessages();
    }

    @Test
    void listenersMayCallEntitiesFromTheReadOnlyTransactionsOfTheirServices() {
        TransactionTemplate transaction = new TransactionTemplate(bean(PlatformTransactionManager.class));
        transaction.setReadOnly(true);
        String service = step(() -> transaction.executeWithoutResult(status -> {
            try {
                machine.transactional(step(this::insert));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }));

        IntStream.range(0, 4).forEach(i -> publish(new Crowd.ToAll(service)));

        cluster.awaitMessages();
        assertThat(List.of(machine.count(), rows())).containsOnly(4 * Crowd.LISTENERS);
    }
}
