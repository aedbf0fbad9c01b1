package io.github.distributedsupervisor.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.turn.hosting.QuietOwner;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.process.ChildProcess;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostedChildTest {

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(1);
    private final HostedChild child = starting();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private HostedChild starting() {
        StoredSpec spec = new StoredSpec("plain", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        Mailbox mailbox = new Mailbox(10);
        ChildProcess process = new ChildProcess(
                "child",
                1,
                mailbox,
                QuietOwner.services(threads, threads, error -> {}, () -> true),
                QuietOwner.maker(new Child() {}));
        return new HostedChild(
                new ChildWriter(ChildRecord.create(spec, null, "node", UUID.randomUUID(), 0), null),
                null,
                StartReason.FIRST,
                mailbox,
                process);
    }

    @Test
    void restartsAfterItsEnd() {
        child.opens(100);
        assertThat(child.ends(130)).isEqualTo(30);
        assertThat(child.settled()).isFalse();
        child.backsOff(child.process());
        assertThat(child.settled()).isTrue();
        child.startsAgain();
        assertThat(child.ends(200)).as("a failed start has not run").isZero();
    }

    @Test
    void refusesAWrongOrderAndKeepsItsStage() {
        child.opens(0);
        assertThatIllegalStateException().isThrownBy(() -> child.opens(0));
        assertThatIllegalStateException().isThrownBy(child::startsAgain);
        assertThatIllegalStateException().isThrownBy(child::stays);
        assertThatIllegalStateException().isThrownBy(() -> child.backsOff(child.process()));
        child.leaves();
        assertThatIllegalStateException().isThrownBy(() -> child.ends(0));
        assertThat(child.leaving()).isTrue();
    }

    @Test
    void returnsAMissedEndOnceWhenItsStopIsGivenUp() {
        Runnable restart = () -> {};
        child.opens(0);
        child.leaves();
        child.endsWhileLeaving(restart);
        assertThat(child.stays()).isSameAs(restart);
        child.leaves();
        assertThat(child.stays()).isNull();
    }
}
