package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.nio.ConnectionListener;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.operation.MigrationOperation;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.impl.Invocation;
import com.hazelcast.spi.impl.operationservice.impl.InvocationRegistry;
import com.hazelcast.spi.impl.operationservice.impl.OperationServiceImpl;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Ends a migration from this member whose request or answer was lost, so that the master repeats it.
 *
 * <p>Hazelcast silently drops a packet that has waited 1.5 s for a connection, as during a slow TLS handshake with a
 * joining member, and the packets of a connection that closes. It then waits six minutes for the answer, and meanwhile
 * the partition cannot be changed. So if a request that may have been lost stays unanswered, this class answers "failed"
 * in the place of the destination. The master rolls the migration back as after its own timeout, and the partition keeps
 * its owner. A migration that is only slow is left alone while its connection lasts.
 *
 * <p>The master's request to the owner is not ended like this. The owner might still be sending, and would then mark the
 * migration as active again after its rollback. Nor is a migration to the master: other members refuse a request that
 * runs after its rollback, but the master accepts it, and the partition then stays blocked for good.
 *
 * <p>Hazelcast reports no connections to a member that is shutting down, so this class does nothing there.
 */
final class LostMigrations implements ConnectionListener<ServerConnection> {

    private static final Logger LOG = LogText.logger(LostMigrations.class);

    /** Hazelcast still has the packet of a younger request, and sends it over the new connection. */
    private static final Duration SURELY_KEPT = Duration.ofSeconds(1);

    private static final int SECONDS_TO_ANSWER = 3;

    private final NodeEngine engine;
    private final InvocationRegistry unanswered;

    private LostMigrations(NodeEngine engine) {
        this.engine = engine;
        this.unanswered = ((OperationServiceImpl) engine.getOperationService()).getInvocationRegistry();
    }

    /** Watches the connections of the member until it ends. */
    static void watch(NodeEngine engine) {
        engine.getNode()
                .getServer()
                .getConnectionManager(EndpointQualifier.MEMBER)
                .addConnectionListener(new LostMigrations(engine));
    }

    @Override
    public void connectionAdded(ServerConnection connection) {
        limitRequests(connection, SURELY_KEPT);
    }

    @Override
    public void connectionRemoved(ServerConnection connection) {
        limitRequests(connection, Duration.ZERO);
    }

    private void limitRequests(ServerConnection connection, Duration leastAge) {
        for (Invocation<?> request : unanswered) {
            if (request.op instanceof MigrationOperation operation
                    && operation.getMigrationInfo().getDestination().uuid().equals(connection.getRemoteUuid())
                    && !isToMaster(operation.getMigrationInfo())
                    && System.nanoTime() - request.firstInvocationTimeNanos >= leastAge.toNanos()) {
                long call = operation.getCallId();
                Future<?> unused = engine.getExecutionService()
                        .schedule(() -> failIfUnanswered(call), SECONDS_TO_ANSWER, TimeUnit.SECONDS);
            }
        }
    }

    private static boolean isToMaster(MigrationInfo migration) {
        return migration.getMaster().equals(migration.getDestinationAddress());
    }

    /** Is synchronized because both events may name a request, which takes only one such answer. */
    private synchronized void failIfUnanswered(long call) {
        Invocation<?> request = unanswered.get(call);
        if (request != null && request.op instanceof MigrationOperation operation) {
            LOG.info(
                    "The migration of partition {} to {} is repeated, because the connection was late or has closed",
                    operation.getPartitionId(),
                    operation.getMigrationInfo().getDestinationAddress());
            request.sendResponse(operation, false);
        }
    }
}
