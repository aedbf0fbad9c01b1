package io.github.distributedsupervisor.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.SupervisedChild;
import org.junit.jupiter.api.Test;

class PlaceholderTypeTest {

    @SupervisedChild("${clerk.type}")
    static class UnresolvedChild implements Child {}

    @Test
    void aPlaceholderInATypeFailsTheStart() {
        EntityChecksTest.with(UnresolvedChild.class)
                .run(context ->
                        assertThat(context).getFailure().hasMessageContainingAll("'${clerk.type}'", "placeholder"));
    }
}
