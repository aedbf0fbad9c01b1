package io.github.distributedsupervisor.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class UnsavedStatesTest {

    @Test
    void aKeptStateKeepsTheOwnerThatWasNotWrittenBeforeTheFencing() {
        StoredSpec written =
                new StoredSpec("customer", "customer:1", new byte[0], Restart.PERMANENT, Shutdown.infinity());

        StoredSpec continued = UnsavedStates.continued(written, written.ownedBy("acme"));

        assertThat(continued.notes().owner()).isEqualTo("acme");
    }
}
