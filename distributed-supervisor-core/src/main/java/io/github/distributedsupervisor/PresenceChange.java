package io.github.distributedsupervisor;

import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link Watch} that a worker or a registration has come or gone. A worker is present while it runs: from the
 * end of its {@link Child#onStart} until it stops. If one instance follows another, the watcher learns first that the old
 * one has gone.
 *
 * @param name the name, with which the watcher can call it. A watcher without a tenant gets {@linkplain
 *     EntityName#ofTenant the tenant} of a registration in its name
 * @param node the name of the node where it is, or was; null if the watcher has never seen it
 * @param reason why it has gone; null when it has come
 * @since 0.8.0
 */
public record PresenceChange(
        String name, @Nullable String node, @Nullable Reason reason) {

    /** Why a worker or a registration has gone. Later versions may add reasons. */
    public enum Reason {
        /** The registration was closed. */
        CLOSED,
        /** A newer registration, or a child, has taken the name of the registration. */
        REPLACED,
        /** Its node has shut down. A worker starts again when a node can run it. */
        NODE_STOPPED,
        /** Its node has died or is cut off. A worker starts on another node, and a registration is back if its node returns. */
        NODE_LOST,
        /** The worker moves to another node, or is restarted by an operator or an update. */
        MOVED,
        /** The worker has crashed. Its {@link Restart} and its restart limit decide whether it comes back. */
        CRASHED,
        /** The worker has stopped itself. A {@linkplain Restart#PERMANENT permanent} one comes back. */
        STOPPED,
        /** The worker sleeps until its next message. */
        PASSIVATED,
        /** The worker has ended for good. */
        TERMINATED,
        /** It was not there when the watch began, or this node has missed its end. */
        UNKNOWN
    }

    /**
     * Whether it has come.
     *
     * @return false when it has gone
     */
    public boolean isPresent() {
        return reason == null;
    }
}
