package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OutlineTest {

    private static final ChildRecord SMALL = record(10, 10);
    private static final ChildRecord LARGE = record(10, 600_000);

    private static ChildRecord record(int arguments, int state) {
        StoredSpec spec = new StoredSpec("room", "ann", new byte[arguments], Restart.PERMANENT, Shutdown.infinity());
        return ChildRecord.create(spec, null, "host", UUID.randomUUID(), 1).checkpointed(new byte[state]);
    }

    @Test
    void outlineIsSmallAndCannotBeWritten() {
        assertThat(SMALL.outline()).isSameAs(SMALL);
        for (ChildRecord whole : List.of(LARGE, record(600_000, 10))) {
            ChildRecord outline = whole.outline();

            assertThat(ChildRecord.same(outline, whole)).isTrue();
            assertThat(outline.bytes()).isLessThan(100);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new CompareAndSet(outline, outline.released(null, null, 2)))
                    .withMessageContaining("'ann'");
        }
    }
}
