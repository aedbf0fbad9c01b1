package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.cluster.PeerRequests;
import io.github.distributedsupervisor.internal.decisions.Audit;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the children that this node coordinates run where their records say, at each sweep that reads all
 * records. Each node gets a list of the children that it should run. It answers with the differences and repairs them. A
 * problem that lasts for several sweeps is logged and counted.
 */
public final class Auditor {

    private static final Logger LOG = LoggerFactory.getLogger(Auditor.class);
    private static final long ANSWER_MILLIS = 5_000;

    private final PeerRequests requests;
    private final ChildDifferences childDifferences;
    private final Executor executor;
    private final Audit audit = new Audit();
    private final AtomicBoolean underWay = new AtomicBoolean();
    private volatile long rounds;
    private volatile @Nullable Set<String> problems;

    /** @param executor runs the comparison */
    public Auditor(PeerRequests requests, ChildDifferences childDifferences, Executor executor) {
        this.requests = requests;
        this.childDifferences = childDifferences;
        this.executor = executor;
    }

    /** The names that had a problem in the last check; null unless all nodes have answered. */
    @Nullable
    Set<String> problems() {
        return problems;
    }

    /** Whether a check has no result yet. Must be called before {@link #problems}. */
    boolean isUnderWay() {
        return underWay.get();
    }

    /** Starts one check. Runs on the thread of the reconcile loop and does not block. */
    void sweep(ClusterView view, List<ChildRecord> coordinated) {
        long round = rounds + 1;
        rounds = round;
        problems = null;
        Map<String, Map<String, Long>> byHost = new HashMap<>();
        for (String node : view.states().keySet()) {
            if (view.stateOf(node) != NodeState.ABSENT) {
                byHost.put(node, new HashMap<>());
            }
        }
        for (ChildRecord record : coordinated) {
            String host = record.host();
            if (record.live() && host != null && view.alive(host)) {
                byHost.computeIfAbsent(host, each -> new HashMap<>()).put(record.name(), record.incarnation());
            }
        }
        Map<String, Long> own = byHost.remove(view.self());
        Map<String, CompletableFuture<NodeReply>> answers = new HashMap<>();
        byHost.forEach((node, names) ->
                answers.put(node, requests.answer(node, new AuditRequest.Compare(view.self(), names), ANSWER_MILLIS)));
        if (underWay.compareAndSet(false, true)) {
            CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                    .whenCompleteAsync(
                            (ignored, failure) -> {
                                try {
                                    evaluate(round, view, coordinated, own == null ? Map.of() : own, answers);
                                } finally {
                                    underWay.set(false);
                                }
                            },
                            this::execute);
        }
    }

    /** Called for a sweep without a check. Only problems that last for several sweeps in a row are counted. */
    void skip() {
        if (!isUnderWay()) {
            round(Set.of());
        }
    }

    private void execute(Runnable comparison) {
        try {
            executor.execute(comparison);
        } catch (RejectedExecutionException e) {
            underWay.set(false); // the executor is full or closed
        }
    }

    /**
     * Looks for problems in the answers. Does nothing if the answer of a node is missing, because that node may run any
     * of the children.
     */
    private void evaluate(
            long round,
            ClusterView view,
            List<ChildRecord> coordinated,
            Map<String, Long> own,
            Map<String, CompletableFuture<NodeReply>> answers) {
        Map<String, Map<String, Long>> differences = new HashMap<>();
        differences.put(view.self(), childDifferences.find(view.self(), own));
        for (Map.Entry<String, CompletableFuture<NodeReply>> each : answers.entrySet()) {
            CompletableFuture<NodeReply> answer = each.getValue();
            NodeReply reply = answer.isCompletedExceptionally() ? NodeReply.RETRY : answer.getNow(NodeReply.RETRY);
            if (reply.status() == NodeReply.Status.RETRY) {
                return;
            }
            differences.put(each.getKey(), reply.incarnations());
        }
        Set<Audit.Sighting> seen = Audit.compare(view, coordinated, differences);
        problems = round == rounds ? seen.stream().map(Audit.Sighting::name).collect(Collectors.toSet()) : null;
        for (Audit.Sighting found : round(seen)) {
            LOG.warn("child '{}' has had the problem {} for several sweeps", found.name(), found.finding());
        }
    }

    private synchronized Set<Audit.Sighting> round(Set<Audit.Sighting> seen) {
        return audit.round(seen);
    }

    /** How many findings of a kind there were. Any thread. */
    public synchronized long count(Audit.Finding finding) {
        return audit.count(finding);
    }
}
