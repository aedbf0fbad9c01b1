package io.github.distributedsupervisor.internal.host;

import static io.github.distributedsupervisor.internal.host.HandOffQueue.AT_A_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.RecordedTimers;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class HandOffQueueTest implements ControlThread {

    private final HandOffQueue queue = new HandOffQueue(this, name -> false);
    private final List<Consumer<NodeReply>> begun = new ArrayList<>();
    private final List<NodeReply> replies = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();

    @Test
    void nextHandOffBeginsWhenOneHasArrived() {
        queue.limitFor(2_000);
        add(AT_A_TIME + 2);

        begun.get(3).accept(NodeReply.ok(1));
        queue.ended("not in the queue");
        assertThat(begun).hasSize(AT_A_TIME);

        queue.ended("child-3");
        assertThat(begun).hasSize(AT_A_TIME + 1);
    }

    @Test
    void nextHandOffBeginsWhenOneHasFailed() {
        queue.limitFor(2_000);
        add(AT_A_TIME + 2);

        begun.get(3).accept(NodeReply.RETRY);

        assertThat(begun).hasSize(AT_A_TIME + 1);
        assertThat(replies).containsExactly(NodeReply.RETRY);
    }

    @Test
    void allBeginWhenTheLimitEnds() {
        queue.limitFor(2_000);
        add(3 * AT_A_TIME);

        timers.remove(0).run();
        queue.add("late", replies::add, begun::add);

        assertThat(begun).hasSize(3 * AT_A_TIME + 1);
    }

    private void add(int children) {
        for (int i = 0; i < children; i++) {
            queue.add("child-" + i, replies::add, begun::add);
        }
    }

    @Override
    public Timer control() {
        return RecordedTimers.to((millis, action) -> timers.add(action));
    }

    @Override
    public Timer timer() {
        throw new UnsupportedOperationException();
    }
}
