package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.boot.internal.threadlocals.WithoutDefault;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.io.Serializable;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TenantValuesTest {

    private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");

    private enum Brand {
        NORTH
    }

    private record Org(long id) {
        Org {
            if (id < 0) {
                throw new IllegalStateException("negative");
            }
        }
    }

    private record Account(Org org) {}

    private static Object valueOf(String text, Class<?> type) {
        ContextPropagator carrier = mock(ContextPropagator.class);
        when(carrier.name()).thenReturn("tenant");
        when(carrier.capture()).thenReturn("public");
        return TenantValues.of(text, new WithoutDefault(carrier, () -> type));
    }

    @Test
    void givesTheDeclaredType() {
        assertThat(valueOf("7", String.class)).isEqualTo("7");
        assertThat(valueOf("7", Long.class)).isEqualTo(7L);
        assertThat(valueOf(ID.toString(), UUID.class)).isEqualTo(ID);
        assertThat(valueOf("NORTH", Brand.class)).isEqualTo(Brand.NORTH);
        assertThat(valueOf("7", Account.class)).isEqualTo(new Account(new Org(7)));
    }

    @Test
    void refusesATextThatNamesNoTenant() {
        for (String text : List.of("", "acme", "0x10", "007", "-1")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> valueOf(text, Org.class))
                    .withMessageContaining("to be of the type Org");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> valueOf("public", String.class))
                .withMessageContaining("has no tenant");
    }

    @Test
    void doesNotGuessAType() {
        for (Class<?> type : List.of(Object.class, Serializable.class, Number.class)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> valueOf("7", type))
                    .withMessageContaining("assignTenant");
        }
    }
}
