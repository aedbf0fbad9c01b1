package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.host.Host;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks all nodes before the children of lost nodes are claimed, and answers this question for other nodes. */
final class Takeover {

    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);
    private static final long ANSWER_MILLIS = 10_000;

    private final NodeContext context;
    private final Host host;
    private final Claims claims;
    private final Authority guard;
    private final Threads threads;
    private final long answerMillis;
    private final Function<Action.Assign, CompletableFuture<NodeReply>> assign;
    private final Runnable wake;
    private final LongConsumer wakeAfter;

    /**
     * @param assign has a child claimed by its new node
     * @param wake wakes the {@link ReconcileLoop}
     * @param wakeAfter wakes it after so many milliseconds, or earlier
     */
    Takeover(
            NodeContext context,
            Host host,
            Claims claims,
            Function<Action.Assign, CompletableFuture<NodeReply>> assign,
            Runnable wake,
            LongConsumer wakeAfter) {
        this.context = context;
        this.host = host;
        this.claims = claims;
        this.guard = context.guard();
        this.threads = context.threads();
        this.answerMillis = Math.min(ANSWER_MILLIS, guard.promiseMillis());
        this.assign = assign;
        this.wake = wake;
        this.wakeAfter = wakeAfter;
    }

    /**
     * Asks all nodes whether they run children of lost nodes, and assigns the children that nobody runs. This is
     * necessary because a record may come from a backup that missed the last claim. A node that runs such a child
     * writes the record again by itself.
     *
     * <p>Nothing is assigned until the nodes that answered are enough, and none of them knows a lost node that could
     * still run children. If the slice is empty, this only finds out whether this node may create and claim
     * children again.
     *
     * @return true when the claims have ended; false when nothing was assigned
     */
    CompletableFuture<Boolean> askThenAssign(WaitingClaims.Slice slice) {
        ClusterView view = slice.view();
        if (!view.members().equals(context.directory().members())) {
            wake.run();
            return CompletableFuture.completedFuture(false);
        }
        Map<String, Long> names = new HashMap<>();
        slice.children().forEach(child -> names.put(child.name(), child.record().incarnation()));
        AuditRequest.AskTakeover question = new AuditRequest.AskTakeover(names, view.members(), guard.term());
        long askedAt = context.time().millis();
        Map<String, CompletableFuture<NodeReply>> answers = new LinkedHashMap<>();
        for (String node : guard.witnesses(view)) {
            answers.put(node, context.peers().answer(node, question, answerMillis));
        }
        return allOf(answers.values())
                .handleAsync(
                        (ignored, failure) -> {
                            boolean late =
                                    context.time().millis() - askedAt > answerMillis; // their promises may be over
                            if (failure != null
                                    || late
                                    || answers.values().stream().anyMatch(Takeover::isMissing)) {
                                // a node did not answer: claim nothing until it answers or is no longer a member
                                LOG.debug("cannot ask all nodes about {} children yet", names.size(), failure);
                                wakeAfter.accept(100);
                                return CompletableFuture.completedFuture(false);
                            }
                            Map<String, NodeReply> replies = new HashMap<>();
                            answers.forEach((node, answer) -> replies.put(node, answer.getNow(NodeReply.NONE)));
                            return assignIfAgreed(slice, question, replies);
                        },
                        threads.control())
                .thenComposeAsync(assigned -> assigned, Runnable::run);
    }

    private CompletableFuture<Boolean> assignIfAgreed(
            WaitingClaims.Slice slice, AuditRequest.AskTakeover question, Map<String, NodeReply> answers) {
        Set<String> members = slice.view().members();
        Set<String> running = new HashSet<>(running(question.incarnations()).keySet());
        long holdMillis = guard.giveUp(members);
        for (NodeReply reply : answers.values()) {
            NodeReply.TakeoverAnswer answer = NodeReply.TakeoverAnswer.of(reply);
            running.addAll(answer.running().keySet());
            holdMillis = Math.max(holdMillis, answer.holdMillis());
        }
        if (!guard.areEnough(question.term(), answers)) {
            // no retry: this node loses its lease too, or the change of the term wakes the loop
            return CompletableFuture.completedFuture(false);
        }
        if (holdMillis > 0) {
            wakeAfter.accept(holdMillis);
            return CompletableFuture.completedFuture(false);
        }
        if (!guard.isClear(members)) {
            guard.cleared(question.term(), members);
            wake.run();
        }
        List<CompletableFuture<NodeReply>> assigned = new ArrayList<>();
        for (Action.Assign child : slice.children()) {
            if (!running.contains(child.name())) {
                assigned.add(assign.apply(child));
            }
        }
        if (!running.isEmpty()) {
            wakeAfter.accept(500); // an older instance may still be stopping
        }
        return allOf(assigned).thenApplyAsync(all -> true, Runnable::run);
    }

    private static CompletableFuture<Void> allOf(Collection<CompletableFuture<NodeReply>> answers) {
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new));
    }

    private static boolean isMissing(CompletableFuture<NodeReply> answer) {
        return answer.getNow(NodeReply.RETRY).status() == NodeReply.Status.RETRY;
    }

    /** Answers the question of another node. Any thread. */
    NodeReply answer(AuditRequest.AskTakeover question) {
        if (question.term() != guard.term()) {
            return NodeReply.RETRY;
        }
        long hold = guard.giveUp(question.members());
        return new NodeReply.TakeoverAnswer(running(question.incarnations()), hold).toReply();
    }

    /**
     * Returns those children of which this node has an instance, and those that it is claiming. An abandoned instance
     * counts only if it is newer than the record. Any thread.
     */
    private Map<String, Long> running(Map<String, Long> names) {
        Map<String, Long> running = new HashMap<>();
        names.forEach((name, incarnation) -> {
            boolean claimed = claims.isOpen(name); // must be first: the child of a finished claim is found below
            HostedChild child = host.find(name);
            long here = child == null ? 0 : child.record().incarnation();
            if (claimed || here > incarnation || (child != null && !child.abandoned())) {
                running.put(name, here);
            }
        });
        return running;
    }
}
