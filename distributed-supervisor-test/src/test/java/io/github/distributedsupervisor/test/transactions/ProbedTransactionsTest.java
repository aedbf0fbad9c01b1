package io.github.distributedsupervisor.test.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.example.RoomChild;
import io.github.distributedsupervisor.test.transactions.Wallet.Refused;
import io.github.distributedsupervisor.test.transactions.Wallet.Thrown;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

class ProbedTransactionsTest {

    private final ChildProbe<WalletChild> probe =
            ChildProbe.of(WalletChild.class).start();
    private final Wallet wallet = probe.as(Wallet.class);

    @Test
    void followsTheRollbackRules() {
        assertThatThrownBy(() -> wallet.add(Thrown.ANSWER)).isInstanceOf(Refused.class);
        assertThatThrownBy(() -> wallet.addWithRules(Thrown.CHECKED)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> wallet.addWithJakartaRules(Thrown.CHECKED)).isInstanceOf(IOException.class);
        assertThat(probe.child().sum).isZero();

        assertThatThrownBy(() -> wallet.add(Thrown.CHECKED)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> wallet.addWithRules(Thrown.ANSWER)).isInstanceOf(Refused.class);
        assertThatThrownBy(() -> wallet.addWithJakartaRules(Thrown.ANSWER)).isInstanceOf(Refused.class);
        assertThatThrownBy(() -> wallet.addReadOnly(Thrown.ANSWER)).isInstanceOf(Refused.class);
        probe.move();
        assertThat(wallet.sum()).isEqualTo(4);
    }

    @Test
    void failsAndLosesCommits() throws Exception {
        // testing:commits
        probe.failNextCommit();
        assertThatThrownBy(wallet::addOnce).isInstanceOf(ChildInvocationException.class);
        assertThat(wallet.sum()).isZero();

        probe.loseNextCommitAnswer();
        assertThat(wallet.addOnce()).isEqualTo(1); // repeated, and answered from its receipt
        // testing:end
        probe.loseNextCommit();
        probe.loseNextCommit();
        probe.loseNextCommitAnswer();
        long before = probe.incarnation();
        assertThat(wallet.addKeyed("k", Thrown.NOTHING)).isEqualTo(2);
        assertThat(probe.incarnation()).isEqualTo(before + 3);
        assertThat(wallet.sum()).isEqualTo(2);
    }

    @Test
    void plainCallIsNotRepeated() {
        probe.loseNextCommit();
        assertThat(wallet.sum()).as("has no commit").isZero();
        assertThatThrownBy(() -> wallet.add(Thrown.NOTHING)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(wallet.sum()).isZero();

        probe.loseNextCommitAnswer();
        assertThatThrownBy(() -> wallet.add(Thrown.NOTHING)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(wallet.sum()).isEqualTo(1);
    }

    @Test
    void terminationFollowsItsCommit() {
        probe.failNextCommit();
        assertThatThrownBy(() -> wallet.addAndEnd("k")).hasMessageContaining("the test has failed this commit");
        assertThat(probe.status()).contains(ChildStatus.RUNNING);

        probe.loseNextCommit();
        probe.loseNextCommitAnswer();
        assertThat(wallet.addAndEnd("k")).isEqualTo(1);
        assertThat(probe.status()).isEmpty();
    }

    @Test
    void reminderRunsOnceThroughUnknownCommits() {
        probe.call("remind");
        probe.loseNextCommit();
        probe.loseNextCommitAnswer();
        probe.advance(Duration.ofMinutes(5));
        assertThat(wallet.sum()).isEqualTo(1);
    }

    @Test
    void conflictsAreRepeatedAndCauseNoQuarantine() throws Exception {
        for (int i = 1; i <= 30; i++) {
            assertThat(wallet.addKeyed("k" + i, Thrown.CONFLICT_ONCE)).isEqualTo(i);
        }
        assertThatThrownBy(() -> wallet.add(Thrown.CONFLICT_ONCE)).hasMessageContaining("has saved nothing");
        assertThat(wallet.add(Thrown.CONFLICT_ONCE)).isEqualTo(31);
    }

    @Test
    void transactionMayNotSend() {
        assertThatThrownBy(() -> wallet.add(Thrown.CAST_TO_ITSELF)).hasMessageContaining("must not send anything");
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "rows", answers = Refused.class, passivateAfter = "1m")
    static class OfRows implements Child {
        private final List<Integer> table;
        private int cached;

        OfRows(List<Integer> table) {
            this.table = table;
        }

        @Override
        public void onStart(ChildContext context) {
            cached = table.stream().findFirst().orElseThrow(Refused::new);
        }

        @Override
        @Transactional
        public Object onCall(Object message) {
            return ++cached;
        }
    }

    @Test
    void childWithoutStateLoadsItsRowsAgain() {
        ChildProbe<OfRows> rows =
                ChildProbe.of(OfRows.class, arguments -> new OfRows(List.of(7))).start();
        rows.failNextCommit();
        assertThatThrownBy(() -> rows.call("add")).isInstanceOf(ChildInvocationException.class);
        assertThat(rows.<Integer>call("add")).isEqualTo(8);
    }

    @Test
    void answerOfOnStartReachesTheTest() {
        List<Integer> table = new ArrayList<>();
        ChildProbe<OfRows> rows = ChildProbe.of(OfRows.class, arguments -> new OfRows(table));
        assertThatThrownBy(rows::start).isInstanceOf(Refused.class);
        assertThat(rows.status()).isEmpty();

        table.add(1);
        rows.start().advance(Duration.ofMinutes(2));
        table.clear();
        assertThatThrownBy(() -> rows.call("add")).hasMessageContaining("Refused");
    }

    @Durable(transactional = true)
    static class Apart implements Child {
        @Override
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void onCast(Object message) {}
    }

    @Test
    void refusesWhatIsNotAtomic() {
        assertThatThrownBy(ChildProbe.of(Apart.class, arguments -> new Apart())::start)
                .hasMessageContaining("Apart.onCast")
                .hasMessageContaining("propagation");
        assertThatThrownBy(ChildProbe.of(RoomChild.class).start(5)::failNextCommit)
                .hasMessageContaining("transactional = true");
    }
}
