package io.github.distributedsupervisor.internal.delivery;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.LoanRequest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The cluster as the child of a listener sees it. Any thread. */
record RemoteNodes(NodeContext context, Borrower own) implements RemoteDispatcher.Nodes {

    @Override
    public RemoteDispatcher.View view(String type) {
        try {
            return viewOfMember(type);
        } catch (HazelcastInstanceNotActiveException e) {
            return new RemoteDispatcher.View(Set.of(), Set.of(), false); // the listener is about to stop
        }
    }

    private RemoteDispatcher.View viewOfMember(String type) {
        NodeDirectory directory = context.directory();
        ClusterView view = directory.view();
        Set<String> witnesses = new HashSet<>(context.takeovers().witnesses(view));
        witnesses.add(view.self()); // it may have borrowed from the last instance
        Set<String> takers = view.nodesFor(type);
        takers.removeIf(node -> node.equals(view.self()) || directory.isOfOtherBuild(node) || directory.isSilent(node));
        return new RemoteDispatcher.View(witnesses, takers, context.takeovers().isClear(view.members()));
    }

    @Override
    public CompletableFuture<NodeReply> send(String node, LoanRequest request) {
        CompletableFuture<NodeReply> reply = new CompletableFuture<>();
        try {
            if (!node.equals(context.directory().self())) {
                return context.transport().control(node, request);
            }
            own.handle(request, reply::complete);
        } catch (RuntimeException e) {
            reply.completeExceptionally(e);
        }
        return reply;
    }

    @Override
    public Runnable answerFor(String listener, Collection<List<Event>> attempts) {
        return own.answerFor(listener, attempts);
    }

    @Override
    public long nanosSinceQuestion(String listener) {
        return own.nanosSinceQuestion(listener);
    }
}
