package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.presence.OldNodes;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Reads the running workers of a node of 0.7.0 from its pages for operators.
 *
 * @param types those of this node's workers
 */
record OldNodeListings(NodeContext context, Set<String> types) implements OldNodes.Listings {

    private static final int PAGE = 1_000;
    private static final long PAGE_MILLIS = 2_000;

    @Override
    public Map<String, String> oldNodes() {
        try {
            return context.directory().others().stream()
                    .filter(other ->
                            PresenceLinks.isOld(other) && context.directory().isMember(other.node()))
                    .collect(Collectors.toMap(Announcement::node, Announcement::name));
        } catch (HazelcastInstanceNotActiveException e) {
            return Map.of();
        }
    }

    @Override
    public CompletableFuture<List<OldNodes.Worker>> workersOn(String member) {
        CompletableFuture<List<OldNodes.Worker>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (String type : types) {
            all = all.thenComposeAsync(found -> addPages(member, type, "", found), Runnable::run);
        }
        return all;
    }

    private CompletableFuture<List<OldNodes.Worker>> addPages(
            String member, String type, String after, List<OldNodes.Worker> found) {
        Listing listing = new Listing("", "", ChildStatus.RUNNING, type, true, PAGE, after);
        return context.threads()
                .timer()
                .limit(context.transport().control(member, listing), PAGE_MILLIS)
                .thenComposeAsync(
                        reply -> {
                            if (reply.status() == NodeReply.Status.RETRY) {
                                throw new NodeUnavailableException("node " + member + " cannot list its workers now");
                            }
                            NavigableMap<String, Long> page =
                                    new TreeMap<>(NodeReply.Page.of(reply).incarnations());
                            page.forEach(
                                    (name, incarnation) -> found.add(new OldNodes.Worker(name, type, incarnation)));
                            return page.size() < PAGE
                                    ? CompletableFuture.completedFuture(found)
                                    : addPages(member, type, page.lastKey(), found);
                        },
                        Runnable::run);
    }
}
