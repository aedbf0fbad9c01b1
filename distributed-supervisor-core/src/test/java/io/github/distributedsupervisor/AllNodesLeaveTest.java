package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** All nodes of an application can stop at the same time, quickly and with few warnings. */
@Tag("slow")
class AllNodesLeaveTest {

    /** A node that waits for another one that has already left needs longer. */
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private static final int FEW = 10;

    private final TestDatabase database = new TestDatabase();
    private final TestCluster cluster = TestCluster.of(3, database::serve);
    private final Queue<String> warnings = new ConcurrentLinkedQueue<>();
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
                warnings.add(event.getLoggerName() + ": " + event.getFormattedMessage());
            }
        }
    };

    @AfterEach
    void stop() {
        root.detachAppender(appender);
        cluster.close();
    }

    /** @param apart milliseconds between the stops: web servers take different times to finish */
    @ParameterizedTest
    @ValueSource(longs = {0, 100, 500})
    void allNodesStopQuicklyWithFewWarnings(long apart) throws InterruptedException {
        cluster.startCounters(30);
        appender.setContext(root.getLoggerContext());
        appender.start();
        root.addAppender(appender);

        Queue<Duration> took = new ConcurrentLinkedQueue<>();
        List<Thread> leaving = cluster.nodes.stream()
                .map(node -> new Thread(() -> took.add(node.leave())))
                .toList();
        for (Thread thread : leaving) {
            thread.start();
            Thread.sleep(apart);
        }
        for (Thread thread : leaving) {
            thread.join();
        }

        assertThat(warnings).hasSizeLessThan(FEW);
        assertThat(took).hasSize(3).allMatch(each -> each.compareTo(LONGEST) < 0);
        assertThat(database.children).hasSize(30);
    }
}
