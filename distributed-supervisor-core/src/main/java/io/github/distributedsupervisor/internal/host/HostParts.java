package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of the {@link ChildHost}.
 *
 * @param peers sends a request to another node
 * @param processes creates the process for a record, without starting it
 */
public record HostParts(
        RecordSaves records,
        BiFunction<String, NodeRequest, CompletableFuture<?>> peers,
        BiFunction<ChildRecord, Mailbox, RunningChild> processes,
        Node node,
        EventDispatcher events,
        ControlThread threads,
        Time time,
        Settings settings) {

    /** What the host asks of the rest of its node. */
    public interface Node {

        /** See {@link ChildHost#confirmation}. */
        CompletableFuture<@Nullable Void> confirmation();

        /** Completes with a spec if a claimed child needs another one. Null when it can start at once. */
        @Nullable
        CompletableFuture<Optional<StoredSpec>> beforeStart(ChildRecord record);

        /** Another node for a child that cannot start here; null for none. */
        @Nullable
        String nextNodeFor(ChildRecord record);

        /** How many nodes can run a type. */
        default int countNodesFor(String type) {
            return 1;
        }

        /** What speaks for another node serving the calls of a child. Any thread. */
        default OtherHost otherHostFor(ChildRecord record) {
            return OtherHost.NONE;
        }

        /** Whether the sender of a message is a node of another build. Any thread. */
        default boolean isOfOtherBuild(String sender) {
            return false;
        }

        /**
         * The node to which a child moves now for such a sender; null when it stays. Any thread.
         *
         * @param quietMillis for how long the build of this node has not called it
         */
        default @Nullable String nodeOfCaller(ChildRecord record, String sender, long quietMillis) {
            return null;
        }

        /** An instance that was replaced has left. Its record may still name this node. */
        void replacedHasLeft(String name);

        /** Whether this node is the coordinator of a name. */
        boolean coordinates(String name);

        /** The child of such a name has left this node without moving, so a pass should check it. */
        void rests(String name);

        /** Whether a child acts only in its runs, and begins one only when its row says so. */
        boolean announcesRuns(ChildRecord record);

        default ShortLeases shortLeases() {
            return ShortLeases.NONE;
        }

        /** What the claim of a child of this type promises under a short lease; null if it needs none. */
        default @Nullable LeasePromise promiseOf(String type, String lease) {
            return null;
        }

        /** A child that follows its row has come here from a lost host. */
        default void failedOver(String name) {}
    }
}
