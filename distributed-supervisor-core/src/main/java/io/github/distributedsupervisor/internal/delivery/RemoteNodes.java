package io.github.distributedsupervisor.internal.delivery;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.LoanRequest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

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
        ShortLeases leases = context.leases().shortLeases();
        Set<String> unfit = leases.situation().unfit();
        boolean isClear = context.takeovers().isClear(view.members());
        Set<String> listening = isClear && unfit.isEmpty() ? null : leases.membersThatMayListen();
        if (listening != null) { // the short leases tell sooner than Hazelcast and the list of active nodes
            witnesses.removeIf(node -> !listening.contains(node) && isSilent(leases.lineTo(node)));
            isClear |= witnesses.containsAll(listening);
        }
        Set<String> takers = leases.holds() ? view.nodesFor(type) : new HashSet<>();
        takers.removeAll(unfit);
        takers.removeIf(node -> node.equals(view.self()) || directory.isOfOtherBuild(node) || directory.isSilent(node));
        return new RemoteDispatcher.View(witnesses, takers, isClear);
    }

    private static boolean isSilent(ShortLeases.@Nullable Line line) {
        if (line != null) {
            line.ping(); // it may have answered the last one, and fallen silent since
        }
        return line != null && line.isSilent();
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

    /** The notes came with the same release as the tenants. */
    @Override
    public boolean allLeaveNotes() {
        NodeDirectory directory = context.directory();
        return directory.others().stream().allMatch(node -> node.knowsTenants() || !directory.isMember(node.node()));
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
