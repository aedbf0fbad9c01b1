package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.placement.ChildQueries;
import io.github.distributedsupervisor.internal.placement.DeclarationReplies;
import io.github.distributedsupervisor.internal.placement.DeclarationWatch;
import io.github.distributedsupervisor.internal.placement.ProcessLoad;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import io.github.distributedsupervisor.operations.ChildCounts;
import io.github.distributedsupervisor.operations.SpecDifference;
import io.github.distributedsupervisor.operations.StuckChild;
import io.github.distributedsupervisor.operations.SupervisorOverview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends a question to the nodes, and combines the replies that arrive in time. Runs on the thread of the caller. */
record NodeQuestions(DefaultSupervisor.Parts parts) {

    static final long ANSWER_MILLIS = 2_000;
    static final long LATE_MILLIS = 500;
    private static final long PULSE_MILLIS = 1_000;

    SupervisorOverview overview() {
        parts.directory().requireAccess();
        Map<SupervisorNode, Long> hosted = new LinkedHashMap<>();
        Map<SupervisorNode, Double> load = new HashMap<>();
        ChildCounts sum = new ChildCounts(Map.of());
        List<String> unreachable = new ArrayList<>();
        List<SupervisorNode> nodes = parts.directory().nodes();
        Map<SupervisorNode, NodeReply> replies = gather(new Query.Count(), nodes, unreachable);
        for (SupervisorNode node : nodes) {
            NodeReply reply = replies.get(node);
            ChildCounts counts = reply == null ? null : ChildQueries.counts(reply);
            hosted.put(node, counts == null ? -1 : counts.hosted());
            sum = counts == null ? sum : sum.plus(counts);
            if (reply != null && ProcessLoad.isIn(reply)) {
                load.put(node, ProcessLoad.in(reply));
            }
        }
        return new SupervisorOverview(hosted, load, sum, unreachable);
    }

    List<SpecDifference> differences() {
        Map<String, SpecDifference> byName = new TreeMap<>();
        for (NodeReply reply : gather(new Query.Differences(), parts.directory().nodes(), new ArrayList<>())
                .values()) {
            DeclarationReplies.differences(reply).forEach(each -> byName.put(each.name(), each));
        }
        return byName.values().stream()
                .limit(DeclarationWatch.MOST_LISTED)
                .map(each -> new SpecDifference(EntityName.readable(each.name()), each.difference(), each.advice()))
                .toList();
    }

    List<StuckChild> stuckChildren() {
        return gather(new Query.Count(), parts.directory().nodes(), new ArrayList<>()).entrySet().stream()
                .flatMap(reply -> ChildQueries.stuck(reply.getValue(), reply.getKey()).stream())
                .sorted(Comparator.comparing(StuckChild::busyFor).reversed().thenComparing(StuckChild::name))
                .toList();
    }

    List<String> pausedChildren() {
        return gather(new Query.Count(), parts.directory().nodes(), new ArrayList<>()).values().stream()
                .flatMap(reply -> ChildQueries.paused(reply).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** The ids of the other nodes that do not answer the cheapest question in time. Any answer counts, also that of a node that joins. */
    List<String> silentNodes() {
        Map<String, CompletableFuture<NodeReply>> asked = new TreeMap<>();
        parts.directory().nodes().stream()
                .filter(node -> !node.local())
                .forEach(node -> asked.put(node.id(), parts.coordinators().send(node.id(), new Query.Inspect(""))));
        long deadline = Time.SYSTEM.millis() + PULSE_MILLIS;
        asked.values().removeIf(answer -> await(answer, deadline) != null);
        return List.copyOf(asked.keySet());
    }

    /** The numbers of the nodes that answer at once, by their ids. */
    <T> Map<String, T> askEach(Function<String, CompletableFuture<@Nullable T>> question) {
        Map<String, CompletableFuture<@Nullable T>> asked = new HashMap<>();
        parts.directory().nodes().forEach(node -> asked.put(node.id(), question.apply(node.id())));
        long deadline = Time.SYSTEM.millis() + LATE_MILLIS;
        Map<String, T> counts = new HashMap<>();
        asked.forEach((node, answer) -> counts.compute(node, (key, none) -> await(answer, deadline)));
        return counts;
    }

    /** Asks one node. Returns null when it does not answer in time. */
    @Nullable
    NodeReply ask(SupervisorNode node, NodeRequest request) {
        return gather(request, List.of(node), new ArrayList<>()).get(node);
    }

    /** Returns the replies that arrive in time. Adds the names of the other nodes to {@code unreachable}. */
    Map<SupervisorNode, NodeReply> gather(NodeRequest request, List<SupervisorNode> nodes, List<String> unreachable) {
        parts.coordinators().requireOpen();
        Map<SupervisorNode, CompletableFuture<NodeReply>> asked = new LinkedHashMap<>();
        nodes.forEach(node -> asked.put(node, parts.coordinators().send(node.id(), request)));
        long deadline = Time.SYSTEM.millis() + ANSWER_MILLIS;
        Map<SupervisorNode, NodeReply> replies = new LinkedHashMap<>();
        asked.forEach((node, answer) -> {
            NodeReply reply = await(answer, deadline);
            boolean answered = reply != null
                    && reply.status() != NodeReply.Status.RETRY
                    && reply.status() != NodeReply.Status.NONE;
            if (answered) {
                replies.put(node, reply);
            } else {
                unreachable.add(node.name());
            }
        });
        return replies;
    }

    /** Waits for a result. Null when it fails or does not arrive in time. */
    static <T> @Nullable T await(CompletableFuture<T> future, long deadlineMillis) {
        try {
            return future.get(Math.max(0, deadlineMillis - Time.SYSTEM.millis()), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SupervisorException("interrupted while waiting for other nodes", e);
        } catch (ExecutionException | TimeoutException e) {
            return null;
        }
    }
}
