package io.github.distributedsupervisor.boot.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterTest;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@SupervisorClusterTest(nodes = 1, childTypes = TransfersTest.AccountChild.class)
class TransfersTest {

    @SupervisedChild(value = "account", onDemand = true, answers = IllegalArgumentException.class)
    public static class AccountChild implements Transfers.Account, Child {
        private final Set<String> seen = new HashSet<>();
        private long balance = 1_000;

        @Override
        public void withdraw(String id, long cents) {
            if (!seen.contains("out " + id)) {
                if (cents > balance) {
                    throw new IllegalArgumentException("not covered");
                }
                seen.add("out " + id);
                balance -= cents;
            }
        }

        @Override
        public void deposit(String id, long cents) {
            if (seen.add("in " + id)) {
                balance += cents;
            }
        }

        @Override
        public Object onCall(Object message) {
            return balance;
        }
    }

    @Test
    void oppositeAndRepeatedTransfersAddUp(SupervisorCluster cluster) {
        Transfers transfers = new Transfers(cluster.supervisor());

        CompletableFuture<Void> back = CompletableFuture.runAsync(() ->
                IntStream.range(0, 200).forEach(i -> transfers.transfer("back-" + i / 2, "b", "a", 1)));
        IntStream.range(0, 200).forEach(i -> transfers.transfer("forth-" + i / 2, "a", "b", 2));
        back.join();

        assertThatThrownBy(() -> transfers.transfer("large", "a", "b", 5_000))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(cluster.supervisor().<Long>call("account:a", "balance")).isEqualTo(900);
        assertThat(cluster.supervisor().<Long>call("account:b", "balance")).isEqualTo(1_100);
    }
}
