package io.github.distributedsupervisor.test.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterTest;
import io.github.distributedsupervisor.test.transactions.Wallet.Thrown;
import org.junit.jupiter.api.Test;

@SupervisorClusterTest(nodes = 2, database = true, childTypes = WalletChild.class)
class ClusterTransactionsTest {

    @Test
    void failsAndLosesCommits(SupervisorCluster cluster) throws Exception {
        Wallet wallet = cluster.supervisor().child("wallet:a", Wallet.class);
        cluster.failNextCommit("wallet:a");
        assertThatThrownBy(wallet::addOnce).hasMessageContaining("the test has failed this commit");
        assertThatThrownBy(() -> wallet.add(Thrown.ANSWER)).isInstanceOf(Wallet.Refused.class);
        cluster.loseNextCommit("wallet:a");
        assertThatThrownBy(() -> wallet.add(Thrown.NOTHING)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(wallet.sum()).isZero();

        cluster.loseNextCommitAnswer("wallet:a");
        assertThatThrownBy(() -> wallet.add(Thrown.NOTHING)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(wallet.sum()).isEqualTo(1);

        cluster.loseNextCommit("wallet:a");
        cluster.loseNextCommitAnswer("wallet:a");
        assertThat(wallet.addKeyed("k", Thrown.NOTHING)).isEqualTo(2);

        cluster.loseNextCommitAnswer("wallet:a");
        assertThat(wallet.addAndEnd("end")).isEqualTo(3);
        assertThat(wallet.sum()).as("of a new child").isZero();
    }
}
