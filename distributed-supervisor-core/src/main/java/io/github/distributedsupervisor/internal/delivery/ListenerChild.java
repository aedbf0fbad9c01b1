package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.QueueOwner;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Owns a listener. The cluster runs one instance at a time, so no event needs a claim, and the limits hold for all nodes. */
final class ListenerChild implements Child, QueueOwner {

    private final ListenerType type;
    private @Nullable Function<ChildContext, ParallelReader> assembly;
    private volatile @Nullable ParallelReader queue;

    ListenerChild(ListenerType type) {
        this.type = type;
    }

    @Override
    public void attach(ProcessServices services, ProcessOwner host, Executor threads) {
        assembly = context -> {
            Transactions transactions = host.transactions();
            MessageTable table = Objects.requireNonNull(transactions.messages());
            ListenerParts parts = new ListenerParts(
                    context.name(),
                    context.incarnation(),
                    type,
                    services,
                    host,
                    transactions,
                    table,
                    services.timer().on(threads));
            return new ParallelReader(parts, nodesOf(services));
        };
    }

    /** A supervisor of the test kit has no other nodes. */
    private static RemoteDispatcher.Nodes nodesOf(ProcessServices services) {
        return services.supervisor().get().messages() instanceof MessageSender sender
                        && sender.parts() instanceof MessageSender.Parts node
                ? new RemoteNodes(node.context(), node.borrower())
                : RemoteDispatcher.Nodes.NONE;
    }

    @Override
    public void onStart(ChildContext context) {
        queue = Objects.requireNonNull(assembly).apply(context);
        hinted();
    }

    @Override
    public void hinted() {
        Objects.requireNonNull(queue).hinted();
    }

    @Override
    public @Nullable Attempts attempts() {
        return queue;
    }

    @Override
    public void onStop(StopReason reason) {
        if (queue != null) {
            queue.stop(reason);
        }
    }
}
