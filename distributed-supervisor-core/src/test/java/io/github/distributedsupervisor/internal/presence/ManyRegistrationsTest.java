package io.github.distributedsupervisor.internal.presence;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three trackers on one thread. A change must cost the same beside 1,000 and beside 100,000 registrations. */
class ManyRegistrationsTest {

    private static final List<String> MEMBERS = List.of("a", "b", "c");
    private static final int CHANGES = 1_000;

    private final Map<String, Tracker> trackers = new HashMap<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private long updates;
    private long bytes;
    private int told;

    private final class Node implements Tracker.Cluster, Tracker.Children {
        private final String self;

        Node(String self) {
            this.self = self;
        }

        @Override
        public String self() {
            return self;
        }

        @Override
        public Collection<String> others() {
            return MEMBERS.stream().filter(this::isMember).toList();
        }

        @Override
        public boolean isMember(String member) {
            return !member.equals(self);
        }

        @Override
        public void send(String member, Envelope envelope, Consumer<Reply> replyTo) {
            updates++;
            bytes += envelope.payload().encodedBytes().length;
            trackers.get(member).receive(envelope, replyTo);
        }

        @Override
        public int largestMessage() {
            return Integer.MAX_VALUE;
        }

        @Override
        public void later(long millis, Runnable action) {}

        @Override
        public CompletableFuture<Boolean> exists(String name) {
            return CompletableFuture.completedFuture(false);
        }

        @Override
        public boolean isHere(String name) {
            return false;
        }
    }

    private static final class Socket implements Tracker.Holder {
        @Override
        public void deliver(Envelope envelope, Consumer<Reply> replyTo) {}

        @Override
        public void ended(Reason reason) {}

        @Override
        public void forget(String sender) {}
    }

    private record Cost(long updates, long bytes, long allocated) {}

    @Test
    void aChangeCostsTheSameBesideAnyNumberOfRegistrationsAndWatches() {
        Time still = new Time() {
            @Override
            public long epochMillis() {
                return 1;
            }

            @Override
            public long nanos() {
                return 0;
            }
        };
        for (String member : MEMBERS) {
            Node node = new Node(member);
            trackers.put(
                    member,
                    new Tracker(new Tracker.Parts(node, OldNodes.Listings.NONE, node, tasks::add, still, member)));
        }
        watch("socket:", false);
        registerAll(0, CHANGES);
        runAll();
        Cost few = costOfMovesTo(1);

        long before = updates;
        registerAll(CHANGES, 100_000);
        IntStream.range(CHANGES, 11_000).forEach(i -> watch("socket:" + i, true));
        runAll();
        assertThat(updates - before).as("changes share their updates").isLessThan(1_000);
        assertThat(trackers.values()).allMatch(tracker -> tracker.counts().registrationsInCluster() == 100_000);
        assertThat(told).isEqualTo(100_000 + 2 * CHANGES + 10_000);
        Cost many = costOfMovesTo(2);

        assertThat(many.updates()).isEqualTo(few.updates()).isLessThanOrEqualTo(5L * CHANGES);
        assertThat(many.bytes()).isEqualTo(few.bytes());
        assertThat(many.allocated()).isLessThan(2 * few.allocated());
    }

    private Cost costOfMovesTo(int distance) {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        Cost before = new Cost(updates, bytes, threads.getCurrentThreadAllocatedBytes());
        for (int i = 0; i < CHANGES; i++) {
            CompletableFuture<Boolean> done = register(i, i + distance);
            runAll();
            assertThat(done).isCompletedWithValue(true);
        }
        return new Cost(
                updates - before.updates(),
                bytes - before.bytes(),
                threads.getCurrentThreadAllocatedBytes() - before.allocated());
    }

    private void registerAll(int from, int to) {
        for (int i = from; i < to; i++) {
            var unused = register(i, i); // the test counts them
        }
    }

    private CompletableFuture<Boolean> register(int number, int node) {
        return trackers.get(MEMBERS.get(node % 3)).register("socket:" + number, new Socket());
    }

    private void watch(String text, boolean exact) {
        Tracker tracker = trackers.get("a");
        Selection selection = new Selection(null, false, false, text, exact);
        Watchers.Watcher watcher = new Watchers.Watcher(selection, 100, events -> told += events.size());
        tracker.watch(watcher, () -> new WatchQueue(tracker.table, selection, List.of(), null));
        tracker.request(watcher, Long.MAX_VALUE);
    }

    private void runAll() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
