package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The cluster of a child that is tested alone, as its streams see it: one node that is never lost. */
record ProbedStreams(Timer timer) implements Streams.Nodes {

    static final String NODE = "probe";

    static Streams of(MessageCodec codec, Executor thread, HandTime time) {
        return new Streams(new Streams.Parts(
                new ProbedStreams(time.timer()),
                codec,
                thread,
                time,
                new SharedSpace(SharedSpace.ENDLESS.limit()),
                Integer.MAX_VALUE));
    }

    @Override
    public String self() {
        return NODE;
    }

    @Override
    public boolean isMember(String node) {
        return true;
    }

    @Override
    public String nameOf(String node) {
        return node;
    }

    @Override
    public void deliver(String node, Envelope envelope, Consumer<Reply> replyTo) {
        replyTo.accept(Reply.Refused.NOT_HERE);
    }

    @Override
    public void later(long millis, Runnable action) {
        timer.after(millis, action);
    }
}
