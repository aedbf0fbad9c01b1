package io.github.distributedsupervisor.internal.client;

import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.declarations.DeclarationWatch;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest;
import io.github.distributedsupervisor.operations.AuditReport;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What the public API needs from the node that it runs on. */
public interface LocalNode {

    void join();

    boolean hasJoined();

    void beginShutdown();

    boolean drain(Duration timeout);

    boolean hasLeft();

    boolean close(BooleanSupplier castsAreUnsent);

    boolean hasNothingToHandOff();

    void control(NodeRequest request, Consumer<NodeReply> replyTo);

    boolean runs(String child);

    NodeReport report();

    AuditReport audit();

    Optional<NodeRole> role();

    int unconvertedRecords();

    int acceptLostNodes();

    LeaseKeeper keeper();

    DeclarationWatch declarations();
}
