package io.github.distributedsupervisor.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class DurableEventTest {

    @Test
    void aUnitTestSuppliesTheIdForOneCall() {
        DurableEvent.withId("outer", () -> {
            assertThatThrownBy(() -> DurableEvent.withId("inner", () -> {
                        throw new IOException(DurableEvent.id());
                    }))
                    .isInstanceOf(IOException.class)
                    .hasMessage("inner");
            assertThat(DurableEvent.id()).isEqualTo("outer");
        });

        assertThatThrownBy(DurableEvent::id).hasMessageContaining("DurableEvent.withId");
    }
}
