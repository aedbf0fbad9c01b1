package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.LogLines;
import io.github.distributedsupervisor.internal.transport.TlsFailure.Kind;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class FailureLogTest {

    @Test
    void eachPeerAndCauseGetsOneLineInAPeriodAndAllLinesAreLimited() {
        AtomicLong nanos = new AtomicLong();
        FailureLog log = new FailureLog(nanos::get);
        try (LogLines lines = new LogLines()) {
            for (int i = 0; i < 4 * FailureLog.MOST_LINES; i++) {
                log.tell(Level.WARN, "logging-node", "peer-" + i / 2, TlsFailure.of(Kind.PLAIN));
            }
            assertThat(lines.with("logging-node"))
                    .hasSize(FailureLog.MOST_LINES)
                    .doesNotHaveDuplicates();

            nanos.addAndGet(FailureLog.PERIOD_NANOS);
            log.tell(Level.WARN, "logging-node", "peer-0", TlsFailure.of(Kind.PLAIN));

            assertThat(lines.with("peer-0:")).hasSize(2);
        }
    }
}
