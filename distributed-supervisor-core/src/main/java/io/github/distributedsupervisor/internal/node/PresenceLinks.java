package io.github.distributedsupervisor.internal.node;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.calls.ClusterStreams;
import io.github.distributedsupervisor.internal.calls.ClusterTopics;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.presence.Tracker;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeIds;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the {@link Tracker} of a node with the cluster and the records. The simulation uses it too. */
public final class PresenceLinks implements Tracker.Cluster, Tracker.Children {

    /** A registration waits no longer for the record of a child with its name. */
    private static final long READ_MILLIS = 1_000;

    /** The first format of a node that takes updates. */
    private static final int FORMAT = 13;

    private final NodeContext context;
    private final NodeDirectory directory;
    private final ChildHost host;
    private final ClusterStreams nodes;

    public PresenceLinks(NodeContext context, ChildHost host) {
        this.context = context;
        this.directory = context.directory();
        this.host = host;
        this.nodes = new ClusterStreams(
                directory, context.transport(), context.threads().timer());
    }

    @Override
    public String self() {
        return nodes.self();
    }

    /** Clients announce nothing, so each is asked. */
    @Override
    public Collection<String> others() {
        try {
            Stream<String> clients = context.hazelcast().getCluster().getMembers().stream()
                    .filter(member -> ClientMember.is(member) && ClientMember.knowsTenants(member))
                    .map(Member::getUuid)
                    .map(NodeIds::textOf);
            Stream<String> announced =
                    directory.others().stream().filter(other -> !isOld(other)).map(Announcement::node);
            return Stream.concat(announced, clients).filter(this::isMember).toList();
        } catch (HazelcastInstanceNotActiveException e) {
            return List.of();
        }
    }

    static boolean isOld(Announcement node) {
        return node.format() < FORMAT;
    }

    @Override
    public boolean isMember(String member) {
        return nodes.isMember(member) && !member.equals(self());
    }

    @Override
    public void send(String member, Envelope envelope, Consumer<Reply> replyTo) {
        try {
            nodes.deliver(member, envelope, replyTo);
        } catch (RuntimeException e) {
            replyTo.accept(new Reply.Lost(FailureText.summaryOf(e)));
        }
    }

    @Override
    public int largestMessage() {
        return context.settings().sizeLimits().message();
    }

    @Override
    public @Nullable String whyCutOff() {
        return ClusterTopics.whyCutOff(context);
    }

    @Override
    public void later(long millis, Runnable action) {
        nodes.later(millis, action);
    }

    @Override
    public CompletableFuture<Boolean> exists(String name) {
        try {
            String why = whyNoRecords();
            if (why != null) {
                return CompletableFuture.failedFuture(new ChildUnavailableException(why));
            }
            CompletableFuture<Boolean> exists = context.lookup()
                    .read(name)
                    .thenApplyAsync(record -> record != null && record.live(), Runnable::run);
            return context.threads().timer().limit(exists, READ_MILLIS);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public boolean isHere(String name) {
        return host.find(name) != null;
    }

    /** Why the records cannot say now that a child does not exist; null when they can. */
    @Nullable
    String whyNoRecords() {
        String outage = context.saves().outage();
        if (outage != null || directory.databaseFails()) {
            return "the database does not answer" + (outage == null ? "" : ": " + outage);
        }
        boolean needsAll = context.guard().isCutOff()
                || context.lookup().searchWithoutHint(true) == RecordLookup.Search.IN_WHOLE_CLUSTER;
        return needsAll ? directory.shortage() : null;
    }
}
