package io.github.distributedsupervisor.boot.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.system.CapturedOutput;

/** With {@code v0.5}, the rules that release 0.5.0 has documented still hold. */
class EarlierRulesTest extends RunningPlant {

    @Override
    String defaults() {
        return "v0.5";
    }

    @Test
    void anUnexpectedExceptionIsACrash() {
        assertThatThrownBy(() -> machine.plain(throwing(new Plant.SoldOut())))
                .isInstanceOfSatisfying(
                        ChildInvocationException.class,
                        crash -> assertThat(crash.crashed()).isTrue());
    }

    @Test
    void aCheckedExceptionSetsMessagesAndEventsAside() throws Exception {
        messagesTo(id).transactional(insertingAndFailingOnce(new IOException("down")));
        publish("required", insertingAndFailingOnce(new IOException("down")));

        awaitFailed(FailedMessage.Status.REFUSED, 2);

        assertThat(rows()).isZero();
    }

    @Test
    void whatLaterDefaultsRefuseCommitsWithOneWarning(CapturedOutput log) throws Exception {
        for (int i = 0; i < 2; i++) {
            machine.readOnly("");
            assertThatThrownBy(() -> machine.unsendable(step(this::insert)))
                    .isInstanceOf(InvalidMessageException.class);
        }

        assertThat(List.of(machine.count(), rows())).containsExactly(4, 2);
        assertThat(log.getAll()).containsOnlyOnce("without readOnly").containsOnlyOnce("a result that cannot be sent");
    }
}
