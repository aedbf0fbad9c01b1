package io.github.distributedsupervisor.internal.presence;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A tracker beside a node that never answers. */
class SilentNodeTest {

    private static final long TICK = 250;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final Node node = new Node();
    private final Tracker tracker =
            new Tracker(new Tracker.Parts(node, OldNodes.Listings.NONE, node, tasks::add, node, "a"));

    private final class Node implements Tracker.Cluster, Tracker.Children, Tracker.Holder, Time {
        long millis = 1;
        String whyCutOff;

        @Override
        public String self() {
            return "a";
        }

        @Override
        public Collection<String> others() {
            return List.of("b");
        }

        @Override
        public boolean isMember(String member) {
            return true;
        }

        @Override
        public void send(String member, Envelope envelope, Consumer<Reply> replyTo) {}

        @Override
        public int largestMessage() {
            return Integer.MAX_VALUE;
        }

        @Override
        public String whyCutOff() {
            return whyCutOff;
        }

        @Override
        public void later(long delay, Runnable action) {
            timers.add(action);
        }

        @Override
        public CompletableFuture<Boolean> exists(String name) {
            return CompletableFuture.completedFuture(false);
        }

        @Override
        public boolean isHere(String name) {
            return false;
        }

        @Override
        public void deliver(Envelope envelope, Consumer<Reply> replyTo) {}

        @Override
        public void ended(Reason reason) {}

        @Override
        public void forget(String sender) {}

        @Override
        public long epochMillis() {
            return millis;
        }

        @Override
        public long nanos() {
            return millis * 1_000_000;
        }
    }

    @Test
    void theFirstRegistrationWaitsForOneRoundOnly() {
        CompletableFuture<Boolean> done = register();
        assertThat(tracker.holderOf("socket:1")).isSameAs(node);

        pass(Exchange.PATIENCE_MILLIS - TICK);
        assertThat(done).isNotDone();
        pass(TICK);
        assertThat(done).isCompletedWithValue(true);
    }

    @Test
    void aPauseOfThisProcessDoesNotCountAsSilence() {
        CompletableFuture<Boolean> done = register();

        node.millis += 10_000;
        pass(TICK);
        assertThat(done).isNotDone();

        pass(Exchange.PATIENCE_MILLIS);
        assertThat(done).isCompletedWithValue(true);
    }

    @Test
    void aNodeThatIsCutOffWarnsOnceOfItsWatches() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(Tracker.class);
        logger.addAppender(log);
        try {
            Selection all = new Selection(null, false, false, "", false);
            tracker.watch(
                    new Watchers.Watcher(all, 1, events -> {}),
                    () -> new WatchQueue(tracker.table, all, List.of(), null));
            runTasks();
            pass(20_000);
            assertThat(log.list).isEmpty();

            node.whyCutOff = "it is a standby";
            pass(20_000);

            assertThat(log.list).singleElement().asString().contains("watches", "it is a standby");
        } finally {
            logger.detachAppender(log);
        }
    }

    private CompletableFuture<Boolean> register() {
        CompletableFuture<Boolean> done = tracker.register("socket:1", node);
        runTasks();
        return done;
    }

    private void pass(long millis) {
        for (long passed = 0; passed < millis; passed += TICK) {
            node.millis += TICK;
            timers.remove().run();
            runTasks();
        }
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
