package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.records.NodeEventClaims;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells listeners about nodes that join, shut down and are gone. {@link NodeMonitoring} decides which nodes report that
 * others have joined or are gone.
 */
public final class NodeEvents {

    private static final long BYTES_PER_NAME = 100;

    private final EventDispatcher events;
    private final NodeMonitoring monitoring;
    private final @Nullable NodeEventClaims claims;
    private final Map<String, Life> present = new HashMap<>();
    private final Map<String, Long> terminating = new HashMap<>();
    private final List<MemberListener> ownListeners;

    /** One run of the supervisor on a node. The version is that of the announcement that the node is ready. */
    private static final class Life {
        final SupervisorNode node;
        final long version;
        boolean told;

        Life(SupervisorNode node, long version) {
            this.node = node;
            this.version = version;
        }

        String key() {
            return node.id() + "/" + version;
        }
    }

    /** @param claims needed only for {@link NodeMonitoring#ONE_NODE} */
    public NodeEvents(
            EventDispatcher events,
            NodeMonitoring monitoring,
            @Nullable NodeEventClaims claims,
            List<MemberListener> ownListeners) {
        this.ownListeners = List.copyOf(ownListeners);
        this.events = events;
        this.monitoring = monitoring;
        this.claims = claims;
    }

    /** Tells the parts of this node. */
    void tellOwn(Consumer<MemberListener> event) {
        ownListeners.forEach(event);
    }

    /**
     * Called when a node has announced that it is ready. Can be called repeatedly.
     *
     * @param mayClaim whether this node may be the one that reports it with {@link NodeMonitoring#ONE_NODE}
     */
    synchronized void ready(SupervisorNode node, long version, boolean mayClaim) {
        Life life = present.get(node.id());
        if (life != null && version < life.version) {
            return;
        }
        if (life != null && version > life.version) {
            gone(node.id(), mayClaim); // it was closed and started again, and only the start was noticed
            life = null;
        }
        if (life == null) {
            life = new Life(node, version);
            present.put(node.id(), life);
            tellOwn(listener -> listener.joined(node));
        }
        if (!life.told && (mayClaim || monitoring != NodeMonitoring.ONE_NODE)) {
            life.told = true;
            String key = life.key();
            tell(listener -> listener.nodeUp(node), grid -> grid.claimUp(key));
        }
    }

    /**
     * Called when a node is no longer a member, or no longer runs the supervisor.
     *
     * @param mayClaim whether this node may be the one that reports it with {@link NodeMonitoring#ONE_NODE}
     */
    synchronized void gone(String id, boolean mayClaim) {
        Life life = present.remove(id);
        terminating.remove(id);
        if (life != null) {
            tellOwn(listener -> listener.left(life.node));
        }
        if (life != null && (mayClaim || monitoring != NodeMonitoring.ONE_NODE)) {
            tell(listener -> listener.nodeDown(life.node), grid -> grid.claimDown(life.key()));
        }
    }

    /** Called when a node is about to shut down. Can be called repeatedly. */
    synchronized void terminating(SupervisorNode node, long version, String reason, Map<String, ChildStatus> children) {
        Long known = terminating.put(node.id(), version);
        if (known == null || known < version) {
            events.dispatch(
                    BYTES_PER_NAME * children.size(), listener -> listener.nodeTerminating(node, reason, children));
        }
    }

    private void tell(Consumer<SupervisorListener> event, Function<NodeEventClaims, CompletableFuture<Boolean>> claim) {
        switch (monitoring) {
            case NONE -> {}
            case EVERY_NODE -> events.dispatch(event);
            case ONE_NODE ->
                claim.apply(Objects.requireNonNull(claims))
                        .thenAcceptAsync(
                                mine -> {
                                    if (mine) {
                                        events.dispatch(event);
                                    }
                                },
                                Runnable::run);
        }
    }
}
