package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.AuditRequest;
import io.github.distributedsupervisor.internal.records.Hosts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Asks all nodes, this one too, with the question of a takeover. On a thread for the store. */
public record HostsOfCluster(NodeContext context) implements Hosts {

    private static final long ANSWER_SECONDS = 5;

    @Override
    public Set<String> running(List<String> names) throws Exception {
        ClusterView view = context.directory().view();
        Map<String, Long> anyInstance = names.stream().collect(Collectors.toMap(name -> name, name -> 0L));
        AuditRequest question = new AuditRequest.AskTakeover(
                anyInstance, view.members(), context.takeovers().term());
        List<CompletableFuture<NodeReply>> answers = view.members().stream()
                .filter(node -> view.stateOf(node) != NodeState.ABSENT)
                .map(node -> context.transport().control(node, question))
                .toList();
        Set<String> running = new HashSet<>();
        for (CompletableFuture<NodeReply> answer : answers) {
            NodeReply reply = answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
            if (reply.status() == NodeReply.Status.RETRY) {
                throw new IllegalStateException("a node cannot tell yet which children it runs");
            }
            running.addAll(NodeReply.TakeoverAnswer.of(reply).running().keySet());
        }
        return running;
    }
}
