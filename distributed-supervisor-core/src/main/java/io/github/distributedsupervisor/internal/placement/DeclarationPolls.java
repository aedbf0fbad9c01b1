package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.placement.decisions.Declarations;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Asks all other members what they declare. A member sends its declarations only when they have changed. */
@SuppressWarnings("FutureReturnValueIgnored") // each poll ends in its result
public final class DeclarationPolls {

    private static final long ANSWER_MILLIS = 1_000;

    private final NodeContext context;
    private final Executor thread;
    private final Map<String, Known> known = new HashMap<>();
    private @Nullable CompletableFuture<Result> next;
    private boolean underWay;

    private record Known(long id, Declarations declarations) {}

    /**
     * The answers of the other members.
     *
     * @param declarations by the ids of their content, so nodes that declare the same have one entry
     * @param complete whether each member has answered
     */
    public record Result(Map<Long, Declarations> declarations, boolean complete) {
        static final Result NONE = new Result(Map.of(), false);

        boolean saysTheSameAs(Result other) {
            return complete == other.complete && declarations.keySet().equals(other.declarations.keySet());
        }
    }

    DeclarationPolls(NodeContext context, Executor thread) {
        this.context = context;
        this.thread = thread;
    }

    /**
     * The result of a poll that begins after this call. It therefore includes each node that has started a child whose
     * record the caller has read. Any thread.
     */
    public synchronized CompletableFuture<Result> poll() {
        CompletableFuture<Result> result = next == null ? new CompletableFuture<>() : next;
        next = result;
        if (!underWay) {
            underWay = true;
            thread.execute(this::begin);
        }
        return result.copy();
    }

    private synchronized void begin() {
        CompletableFuture<Result> result = next;
        next = null;
        underWay = result != null;
        if (result != null) {
            CompletableFuture.supplyAsync(context.directory()::members, thread)
                    .thenComposeAsync(this::ask, thread)
                    .whenCompleteAsync(
                            (answers, failure) -> {
                                result.complete(failure == null ? answers : Result.NONE);
                                begin();
                            },
                            thread);
        }
    }

    private CompletableFuture<Result> ask(Set<String> members) {
        known.keySet().retainAll(members);
        Set<String> silent = new HashSet<>(members);
        silent.remove(context.directory().self());
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (String member : List.copyOf(silent)) {
            ShortLeases.Line line = context.leases().shortLeases().lineTo(member);
            if (line != null && line.isGone()) {
                continue; // the start of an entity may wait for this poll
            }
            Known before = known.get(member);
            answers.add(context.peers()
                    .answer(member, new Query.Declared(before == null ? 0 : before.id()), ANSWER_MILLIS)
                    .handleAsync(
                            (reply, failure) -> {
                                if (reply != null && learn(member, reply)) {
                                    silent.remove(member);
                                }
                                return member;
                            },
                            thread));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(all -> resultOf(members, silent), thread);
    }

    private Result resultOf(Set<String> asked, Set<String> silent) {
        Map<Long, Declarations> declarations = new TreeMap<>();
        known.values().forEach(each -> declarations.put(each.id(), each.declarations()));
        boolean complete = silent.isEmpty() && asked.equals(context.directory().members());
        return new Result(declarations, complete);
    }

    /** Returns whether the member has answered the question. */
    private boolean learn(String member, NodeReply reply) {
        if (reply.status() == NodeReply.Status.NONE) {
            known.remove(member);
            return true;
        }
        String text = reply.text();
        if (reply.isOk() && text != null) {
            known.put(member, new Known(reply.number(), DeclarationReplies.declarations(text)));
        }
        return reply.isOk();
    }
}
