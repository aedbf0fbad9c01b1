package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.TakeoverAuthority;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;

/** Asks all nodes before the children of lost nodes are claimed, and answers this question for other nodes. */
final class Takeover {

    private static final Logger LOG = LogText.logger(Takeover.class);
    private static final long ANSWER_MILLIS = 10_000;
    private static final long RETRY_MILLIS = 100;
    private static final long TOO_FEW_MILLIS = 500;

    private final NodeContext context;
    private final ChildHost host;
    private final Claims claims;
    private final TakeoverAuthority guard;
    private final long answerMillis;
    private final Runnable onCleared;

    /**
     * The result of a question.
     *
     * @param agreed whether the children that nobody runs may be claimed
     * @param running the children that a node runs
     * @param againMillis without an agreement, when to ask again
     */
    record Answer(boolean agreed, Set<String> running, long againMillis) {

        static Answer askAgain(long millis) {
            return new Answer(false, Set.of(), millis);
        }
    }

    /** @param onCleared runs when this node may create and claim children again */
    Takeover(NodeContext context, ChildHost host, Claims claims, Runnable onCleared) {
        this.context = context;
        this.host = host;
        this.claims = claims;
        this.guard = context.takeovers();
        this.answerMillis = Math.min(ANSWER_MILLIS, guard.promiseMillis());
        this.onCleared = onCleared;
    }

    /**
     * Asks all nodes whether they run children of lost nodes. This is necessary because a record may come from a backup
     * that missed the last claim. A node that runs such a child writes the record again by itself.
     *
     * <p>There is no agreement until the nodes that answered are enough, and none of them knows a lost node that could
     * still run children. Without names, this only finds out whether this node may create and claim children again.
     *
     * @param names the incarnations in the records
     * @param view the cluster for which their claims were decided
     * @param then gets the result later, on the control thread
     */
    void ask(Map<String, Long> names, ClusterView view, Consumer<Answer> then) {
        ask(names, view, claims::isOpen, then);
    }

    /** @param claimed tells which claims of this node count as running */
    void ask(Map<String, Long> names, ClusterView view, Predicate<String> claimed, Consumer<Answer> then) {
        if (!context.leases().memberRuns()
                || !view.members().equals(context.directory().members())) {
            context.threads().control().execute(() -> then.accept(Answer.askAgain(0)));
            return;
        }
        AuditRequest.AskTakeover question = new AuditRequest.AskTakeover(names, view.members(), guard.term());
        long askedAt = context.time().millis();
        Map<String, CompletableFuture<NodeReply>> answers = new LinkedHashMap<>();
        for (String node : guard.witnesses(view)) {
            answers.put(node, context.peers().answer(node, question, answerMillis));
        }
        CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .whenCompleteAsync(
                        (ignored, failure) -> {
                            boolean late = context.time().millis() - askedAt > answerMillis; // the promises may be over
                            if (failure != null
                                    || late
                                    || answers.values().stream().anyMatch(Takeover::isMissing)) {
                                // a node did not answer: claim nothing until it answers or is no longer a member
                                LOG.debug("cannot ask all nodes about {} children yet", names.size(), failure);
                                then.accept(Answer.askAgain(RETRY_MILLIS));
                                return;
                            }
                            Map<String, NodeReply> replies = new HashMap<>();
                            answers.forEach((node, answer) -> replies.put(node, answer.getNow(NodeReply.NONE)));
                            then.accept(evaluate(question, replies, claimed));
                        },
                        context.threads().control());
    }

    private Answer evaluate(
            AuditRequest.AskTakeover question, Map<String, NodeReply> answers, Predicate<String> claimed) {
        Set<String> members = question.members();
        Set<String> running =
                new HashSet<>(running(question.incarnations(), claimed).keySet());
        long holdMillis = guard.giveUp(members);
        for (NodeReply reply : answers.values()) {
            NodeReply.TakeoverAnswer answer = NodeReply.TakeoverAnswer.of(reply);
            running.addAll(answer.running().keySet());
            holdMillis = Math.max(holdMillis, answer.holdMillis());
        }
        if (!guard.areEnough(question.term(), answers)) {
            return Answer.askAgain(TOO_FEW_MILLIS);
        }
        if (holdMillis > 0) {
            return Answer.askAgain(holdMillis);
        }
        if (!guard.isClear(members)) {
            guard.cleared(question.term(), members);
            onCleared.run();
        }
        return new Answer(true, running, 0);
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
        return new NodeReply.TakeoverAnswer(running(question.incarnations(), claims::isOpen), hold).toReply();
    }

    /**
     * Returns those children of which this node has an instance, and those that it is claiming. An abandoned instance
     * counts only if it is newer than the record. Any thread.
     */
    private Map<String, Long> running(Map<String, Long> names, Predicate<String> isClaimed) {
        Map<String, Long> running = new HashMap<>();
        names.forEach((name, incarnation) -> {
            boolean claimed = isClaimed.test(name); // must be first: the child of a finished claim is found below
            HostedChild child = host.find(name);
            long here = child == null ? 0 : child.record().incarnation();
            if (claimed || here > incarnation || (child != null && !child.abandoned())) {
                running.put(name, here);
            }
        });
        return running;
    }
}
