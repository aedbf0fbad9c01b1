package io.github.distributedsupervisor.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class BuildSwitchesTest {

    private static Builds withCalls(String node) {
        return new Builds(
                Map.of("a", "blue", "b", "green"), Map.of(node, new Traffic(1_000, 1, 1)), List.of("a", "b"), false);
    }

    @Test
    void eachSwitchIsLoggedOnce() {
        Logger logger = (Logger) LoggerFactory.getLogger(BuildSwitches.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        BuildSwitches switches = new BuildSwitches();
        try {
            switches.see(withCalls("a"), Set.of("a"));
            switches.see(withCalls("a"), Set.of("a", "b"));
            switches.see(withCalls("b"), Set.of("a", "b"));
            switches.see(withCalls("b"), Set.of("a", "b"));
            switches.see(withCalls("b"), Set.of());
            switches.see(withCalls("b"), Set.of("a"));
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("'green' has taken the lead from the build 'blue'", "traffic"),
                        line -> assertThat(line).contains("'blue' has taken the lead", "no ready node"));
    }
}
