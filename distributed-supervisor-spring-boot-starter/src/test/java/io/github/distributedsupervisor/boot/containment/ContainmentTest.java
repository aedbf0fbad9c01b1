package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.Clusters;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** Adds the joins and stops of a deployment. */
class ContainmentTest extends ListenerCases {

    @Test
    void aJoinInterruptsNothingAndTheListenersWorkUntilTheyCanMove() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        AtomicInteger others = new AtomicInteger();
        publish(new Crowd.ToAll(step(() -> {
            // get() would end with an interruption, and join() ignores it like a socket
            assertThat(begun.incrementAndGet() % 2 == 0 ? answer.get() : answer.join())
                    .isTrue();
        })));
        try {
            await().until(() -> begun.get() == Crowd.LISTENERS);
            Clusters.withoutWeb(cluster::start);

            // for longer than a stop would leave the methods alone
            await().during(Duration.ofSeconds(4)).until(() -> begun.get() == Crowd.LISTENERS);
            publish(new Crowd.ToAll(step(others::incrementAndGet)));
            await().until(() -> others.get() == Crowd.LISTENERS);
            assertThat(hostsOfCrowd()).containsOnly(cluster.node(0).name());
        } finally {
            answer.complete(true);
        }

        cluster.awaitMessages();
        await().until(() -> hostsOfCrowd().contains(cluster.node(1).name()));
        assertThat(begun).hasValue(Crowd.LISTENERS);
        cluster.stop(1);
    }

    private List<String> hostsOfCrowd() {
        return IntStream.range(0, Crowd.LISTENERS)
                .mapToObj(i -> cluster.supervisor(0).whereis("crowd-" + i + ":events"))
                .flatMap(child -> child.map(ChildInfo::node).map(SupervisorNode::name).stream())
                .toList();
    }

    @Test
    void workThatSwallowsTheInterruptionOfAStopRollsBackAndRunsAgain() throws Exception {
        withTheShippedLease(this::swallowTheInterruptionOfAStop);
    }

    private void swallowTheInterruptionOfAStop() throws Exception {
        List<String> inTransaction =
                List.of("required", "transactional-message", "reminder", "plain-job", "transactional-job");
        List<String> all = Stream.concat(inTransaction.stream(), Stream.of("plain", "plain-message"))
                .toList();
        Set<String> begun = ConcurrentHashMap.newKeySet();
        List<String> finished = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> restarted = new CompletableFuture<>();
        all.forEach(work -> Plant.STEPS.put(work, () -> {
            boolean again = begun.contains(work) && restarted.get();
            if (inTransaction.contains(work)) {
                insert();
            }
            if (again) {
                finished.add(work);
            } else {
                begun.add(work);
                swallowInterruption(all.indexOf(work) % 2 == 0);
            }
        }));
        publish("plain", "plain");
        publish("required", "required");
        messagesTo(id + 0).plain("plain-message");
        messagesTo(id + 1).transactional("transactional-message");
        machine(id + 2).remind("reminder");
        List.of("plain-job", "transactional-job").forEach(this::runNow);
        await().until(() -> begun.containsAll(all));

        cluster.stop(0);
        Clusters.withoutWeb(() -> cluster.start(0));
        jdbc = bean(JdbcTemplate.class);
        restarted.complete(true);

        await().untilAsserted(() -> assertThat(finished).containsExactlyInAnyOrderElementsOf(all));
        cluster.awaitMessages();
        assertThat(IntStream.range(0, 3).map(i -> machine(id + i).count())).containsOnly(1);
        await().until(() -> rows() == inTransaction.size());
    }
}
