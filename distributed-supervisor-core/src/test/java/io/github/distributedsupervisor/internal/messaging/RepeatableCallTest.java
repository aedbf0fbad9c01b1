package io.github.distributedsupervisor.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.calls.OnceMethod;
import io.github.distributedsupervisor.internal.calls.Rejection;
import io.github.distributedsupervisor.internal.calls.Tenants;
import io.github.distributedsupervisor.internal.protocol.Reply;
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
        Reply reply = Reply.Failed.of(Rejection.OTHER_TENANT, Tenants.REFUSAL);
        Exception refusal = new OtherTenantException(Tenants.REFUSAL);
        assertThat(call.explain(refusal, reply, "customer:1")).isSameAs(refusal);

        call.loss = "its node has left";

        assertThat(call.explain(refusal, reply, "customer:1")).isInstanceOf(OutcomeUnknownException.class);
    }
}
