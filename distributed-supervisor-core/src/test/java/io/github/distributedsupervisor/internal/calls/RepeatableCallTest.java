package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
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
}
