package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RepeatableCallTest {

    /** The lost attempt may have ended the entity, whose id another tenant has taken since. */
    @Test
    void aRefusalOfTheTenantSaysNothingAboutALostAttempt() {
        RepeatableCall call = new RepeatableCall(new OnceMethod(-1, 0, false, List.of()), UUID.randomUUID(), Map.of());
        Reply reply = Reply.Failed.of(Rejection.OTHER_TENANT, "belongs to another tenant");
        Exception refusal = new OtherTenantException("belongs to another tenant");
        assertThat(call.explain(refusal, reply, "customer:1")).isSameAs(refusal);

        call.loss = "its node has left";

        assertThat(call.explain(refusal, reply, "customer:1")).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void theOutcomeIsUnknownOnlyIfAnAttemptMayHaveTakenEffect() {
        RepeatableCall call = new RepeatableCall(new OnceMethod(-1, 0, false, List.of()), UUID.randomUUID(), Map.of());
        Exception late = ChannelFailures.notBegun("cart:1");
        call.failed(Reply.Lost.undone("a stale version"), 1_000);

        assertThat(call.explain(late, null, "cart:1"))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageEndingWith(": a stale version");
        assertThat(call.explain(new ChildCallTimeoutException("under way"), null, "cart:1"))
                .isInstanceOf(ChildCallTimeoutException.class);

        call.failed(new Reply.Lost("its node has left"), 1_000);
        call.failed(Reply.Lost.undone("a stale version"), 1_000);

        assertThat(call.explain(late, null, "cart:1")).isInstanceOf(OutcomeUnknownException.class);
        assertThat(call.givesUp(1))
                .as("a repetition may still find the receipt")
                .isFalse();
    }

    @Test
    void aCallThatKeepsRollingBackBeginsNoAttemptThatItsTimeoutWouldCutShort() {
        RepeatableCall call = new RepeatableCall(new OnceMethod(-1, 0, false, List.of()), UUID.randomUUID(), Map.of());
        long second = 1_000_000_000L;

        call.failed(Reply.Lost.undone("a deadlock"), second);
        assertThat(call.givesUp(second)).as("one conflict is worth a retry").isFalse();

        call.failed(Reply.Lost.undone("a deadlock"), second);
        assertThat(call.givesUp(second)).isTrue();
        assertThat(call.givesUp(2 * second)).isFalse();
    }
}
