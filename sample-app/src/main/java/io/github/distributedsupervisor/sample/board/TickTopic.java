package io.github.distributedsupervisor.sample.board;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.sample.feed.Tick;
import io.github.distributedsupervisor.sample.feed.TickSink;
import io.github.distributedsupervisor.sample.node.LocalNode;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Brings the ticks of this node to the boards of all nodes, its own included. */
@Component
class TickTopic implements TickSink {

    private final Topic<TickBatch> topic;
    private final LocalNode node;

    TickTopic(DistributedSupervisor supervisor, LocalNode node) {
        this.topic = supervisor.topic("ticks", TickBatch.class);
        this.node = node;
    }

    @Override
    public void accept(Tick tick) {
        topic.publish(new TickBatch(node.name(), node.port(), List.of(tick)));
    }

    /** Tells the port of this node, which may have no feeds. */
    void announce() {
        topic.publish(new TickBatch(node.name(), node.port(), List.of()));
    }

    /** A missed tick needs no repair, because the next one replaces it. */
    void subscribe(Consumer<TickBatch> board) {
        topic.subscribe(board, () -> {});
    }
}
