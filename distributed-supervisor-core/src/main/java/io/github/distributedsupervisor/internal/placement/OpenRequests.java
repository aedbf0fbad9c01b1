package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Passes requests to the control thread. While that thread hangs, answers them with RETRY, so that the callers read the
 * records again and ask another node. Any thread.
 */
public final class OpenRequests {

    private static final Logger LOG = LogText.logger(OpenRequests.class);

    /** How long the first answer of a batch waits for the others. */
    private static final long BATCH_MILLIS = 100;

    private final Threads threads;
    private final Set<Open> open = ConcurrentHashMap.newKeySet();
    private boolean told;

    public OpenRequests(Threads threads) {
        this.threads = threads;
    }

    /** A request that has no answer yet. Passes on only the first answer. */
    private final class Open extends AtomicBoolean implements Consumer<NodeReply> {

        private final transient Consumer<NodeReply> replyTo;

        Open(Consumer<NodeReply> replyTo) {
            this.replyTo = replyTo;
        }

        @Override
        public void accept(NodeReply reply) {
            if (compareAndSet(false, true)) {
                open.remove(this);
                replyTo.accept(reply);
            }
        }
    }

    /**
     * Handles a request on the control thread, unless it has been answered before its turn.
     *
     * @param request handles the request; it gets the consumer of the answer
     */
    void run(Consumer<NodeReply> replyTo, Consumer<Consumer<NodeReply>> request) {
        if (threads.controlHangs()) {
            replyTo.accept(NodeReply.RETRY); // otherwise each repetition of a request would stay in the queue
            return;
        }
        Open asked = new Open(replyTo);
        open.add(asked);
        threads.control().execute(() -> {
            if (!asked.get()) {
                request.accept(asked);
            }
        });
    }

    /**
     * Handles several requests, and replies once with all answers. A request that takes much longer than the first
     * one is answered with RETRY, so that it does not delay the others. It continues nevertheless.
     */
    <R extends NodeRequest> void runAll(
            List<R> requests, BiConsumer<R, Consumer<NodeReply>> handler, Consumer<NodeReply> replyTo) {
        List<CompletableFuture<NodeReply>> answers = new ArrayList<>();
        for (R request : requests) {
            CompletableFuture<NodeReply> answer = new CompletableFuture<>();
            answers.add(answer);
            handler.accept(request, answer::complete);
        }
        CompletableFuture<?>[] all = answers.toArray(CompletableFuture<?>[]::new);
        CompletableFuture.anyOf(all)
                .thenComposeAsync(
                        first -> threads.timer().within(BATCH_MILLIS, CompletableFuture.allOf(all)), Runnable::run)
                .whenCompleteAsync(
                        (inTime, failure) -> replyTo.accept(NodeReply.many(answers.stream()
                                .map(answer -> answer.getNow(NodeReply.RETRY))
                                .toList())),
                        Runnable::run);
    }

    /**
     * Answers all open requests with RETRY if the control thread hangs. Must be called regularly, always on the same
     * thread.
     */
    void answerIfControlHangs() {
        Thread hanging = threads.hangingControl();
        if (hanging != null) {
            if (!told) {
                Exception where = new Exception("stack trace of the hanging thread");
                where.setStackTrace(hanging.getStackTrace());
                LOG.error(
                        "thread '{}' hangs: running children of this node continue, but no child starts or stops here; other"
                                + " nodes coordinate its names",
                        hanging.getName(),
                        where);
            }
            open.forEach(asked -> asked.accept(NodeReply.RETRY));
        }
        told = hanging != null;
    }
}
