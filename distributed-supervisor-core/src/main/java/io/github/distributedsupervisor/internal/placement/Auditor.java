package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.placement.decisions.Audit;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Checks whether the children that this node coordinates run where their records say, a sweep after their partition was
 * checked. Each node gets a list of the children that it should run. It answers with the differences and repairs them.
 * The audit is repeated until it finds nothing. A problem that lasts for several sweeps is logged and counted.
 */
public final class Auditor {

    private static final Logger LOG = LogText.logger(Auditor.class);
    private static final long ANSWER_MILLIS = 5_000;

    private final NodeContext context;
    private final ChildDifferences childDifferences;
    private final Checks checks;
    private final long sweepMillis;
    private final Audit audit = new Audit();
    /** From when on each partition that was checked is audited. */
    private final Map<Integer, Long> due = new ConcurrentHashMap<>();

    private final Set<Integer> underWay = ConcurrentHashMap.newKeySet();

    public Auditor(NodeContext context, ChildDifferences childDifferences, Checks checks) {
        this.context = context;
        this.childDifferences = childDifferences;
        this.checks = checks;
        this.sweepMillis = context.settings().sweepInterval().toMillis();
    }

    /** Lets the next check of these partitions audit them at once. */
    void includes(List<Integer> partitions) {
        partitions.forEach(partition -> due.putIfAbsent(partition, Long.MIN_VALUE));
    }

    /**
     * Audits the partitions of a pass that are due, and has the others checked again. Children that are changing would
     * only look like problems. Runs on the thread of the loop and does not block.
     *
     * @param own those of the partitions that this node coordinates
     */
    void see(Set<Integer> partitions, Set<Integer> own, List<ChildRecord> coordinated, ClusterView view) {
        long now = context.time().millis();
        Set<Integer> audited = new TreeSet<>();
        for (int partition : partitions) {
            long at = due.computeIfAbsent(partition, any -> now + sweepMillis);
            if (!own.contains(partition)) {
                due.remove(partition);
            } else if (at <= now && underWay.add(partition)) {
                due.remove(partition);
                audited.add(partition);
            } else {
                checks.partitions(List.of(partition), at > now ? at - now : sweepMillis, WorkQueue.Urgency.ROUTINE);
            }
        }
        if (!audited.isEmpty()) {
            ask(
                    audited,
                    coordinated.stream()
                            .filter(record -> isIn(audited, record.name()))
                            .toList(),
                    view);
        }
    }

    private boolean isIn(Set<Integer> partitions, String name) {
        return partitions.contains(context.directory().partitions().partitionOf(name));
    }

    private void ask(Set<Integer> partitions, List<ChildRecord> records, ClusterView view) {
        Map<String, Map<String, Long>> byHost = new HashMap<>();
        for (String node : view.states().keySet()) {
            if (view.stateOf(node) != NodeState.ABSENT) {
                byHost.put(node, new HashMap<>());
            }
        }
        for (ChildRecord record : records) {
            String host = record.host();
            if (record.live() && host != null && view.alive(host)) {
                byHost.computeIfAbsent(host, each -> new HashMap<>()).put(record.name(), record.incarnation());
            }
        }
        AuditRequest.Compare own = new AuditRequest.Compare(
                view.self(), Objects.requireNonNullElse(byHost.remove(view.self()), Map.of()), partitions);
        Map<String, CompletableFuture<NodeReply>> answers = new HashMap<>();
        byHost.forEach((node, names) -> answers.put(
                node,
                context.peers().answer(node, new AuditRequest.Compare(view.self(), names, partitions), ANSWER_MILLIS)));
        CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .handleAsync(
                        (ignored, failure) -> problems(own, records, view, answers),
                        context.threads().audits())
                .whenCompleteAsync((problems, failure) -> ended(partitions, problems), Runnable::run);
    }

    /** Null if the answer of a node is missing, because that node may run any of the children. */
    private @Nullable Set<String> problems(
            AuditRequest.Compare own,
            List<ChildRecord> records,
            ClusterView view,
            Map<String, CompletableFuture<NodeReply>> answers) {
        Set<Integer> partitions = Objects.requireNonNull(own.partitions());
        Map<String, Map<String, Long>> differences = new HashMap<>();
        differences.put(view.self(), childDifferences.find(own));
        for (Map.Entry<String, CompletableFuture<NodeReply>> each : answers.entrySet()) {
            CompletableFuture<NodeReply> answer = each.getValue();
            NodeReply reply = answer.isCompletedExceptionally() ? NodeReply.RETRY : answer.getNow(NodeReply.RETRY);
            if (reply.status() == NodeReply.Status.RETRY) {
                return null;
            }
            differences.put(each.getKey(), reply.incarnations());
        }
        Set<Audit.Sighting> seen = Audit.compare(view, records, differences);
        Set<String> names = seen.stream().map(Audit.Sighting::name).collect(Collectors.toSet());
        Set<String> excused = records.stream()
                .filter(record -> names.contains(record.name()) && mustWait(record, view))
                .map(ChildRecord::name)
                .collect(Collectors.toSet());
        seen.removeIf(sighting -> sighting.finding() == Audit.Finding.MISSING && excused.contains(sighting.name()));
        for (Audit.Sighting found : round(seen, partitions)) {
            LOG.warn(
                    "child '{}' has had the problem {} for several sweeps. Its repair is repeated; check that all nodes reach each other and the database",
                    found.name(),
                    found.finding());
        }
        return names;
    }

    /** No child is claimed without the database, where entities and listeners stop, nor while a lost node may still run it. */
    private boolean mustWait(ChildRecord record, ClusterView view) {
        return context.directory().databaseFails()
                || (!view.alive(record.host()) && context.lookup().waitMillis(record) > 0);
    }

    private void ended(Set<Integer> partitions, @Nullable Set<String> problems) {
        Set<Integer> again = problems == null
                ? partitions
                : problems.stream()
                        .map(context.directory().partitions()::partitionOf)
                        .collect(Collectors.toSet());
        again.forEach(partition -> due.put(partition, context.time().millis() + sweepMillis));
        underWay.removeAll(partitions);
        checks.partitions(again, sweepMillis, WorkQueue.Urgency.ROUTINE);
    }

    private synchronized Set<Audit.Sighting> round(Set<Audit.Sighting> seen, Set<Integer> partitions) {
        return audit.round(seen, name -> isIn(partitions, name));
    }

    /** How many findings of a kind there were. Any thread. */
    public synchronized long count(Audit.Finding finding) {
        return audit.count(finding);
    }
}
