package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.FailedMessage;

/**
 * What the delivery of durable messages needs from its node.
 *
 * @param blocking runs short statements about single receivers
 */
public record MessageParts(NodeContext context, MessageTable table, ChildHost host, ChildTypes types, Timer blocking) {

    /** Runs user code. */
    public FailedMessage describe(StoredMessage message, MessageFailure failure) {
        return describe(types, message, failure);
    }

    public static FailedMessage describe(ChildTypes types, StoredMessage message, MessageFailure failure) {
        DurableListener listener = types.listenerOf(MessageTable.typeOf(message.receiver()));
        return listener != null
                ? MessageContent.describeEvent(message, failure, types.codec(), listener)
                : MessageContent.describe(message, failure, types.codec(), types.classOfEntity(message.receiver()));
    }

    /** Saves and reports a failure. Blocks. */
    void fail(StoredMessage message, MessageFailure failure, long incarnation) {
        if (table.fail(message, failure, incarnation)) {
            host.failedMessages.failed(describe(message, failure));
        }
    }
}
