package io.github.distributedsupervisor.internal.records;

import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Decides which node tells its listeners that a node has joined or left: the first one that claims the event in the
 * grid. So exactly one node does it, even while the nodes have different views of the members.
 */
public final class NodeEventClaims {

    private static final Logger LOG = LogText.logger(NodeEventClaims.class);
    private static final long FOR_EVER = 0;
    private static final long AFTER_THE_END_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final GridCalls<String> calls;
    private final BooleanSupplier stopped;

    /**
     * @param timer runs the calls of the grid
     * @param stopped when true, claims without an answer are no longer repeated
     */
    public NodeEventClaims(
            HazelcastInstance hazelcast,
            MapAccess access,
            String supervisor,
            int backupCount,
            Timer timer,
            BooleanSupplier stopped) {
        MapConfig own = new MapConfig(supervisor + ".node-events").setBackupCount(backupCount);
        MapOpener.Opened<String> opened = MapOpener.open(hazelcast, own, any -> {});
        this.calls = new GridCalls<>(opened.map(), access, Runnable::run, timer);
        this.stopped = stopped;
    }

    /**
     * Claims the event that a node has joined. The claim is kept as long as that node exists, so that a node that joins
     * much later does not report the event again.
     *
     * @param life identifies one run of the supervisor on that node
     * @return true on exactly one node; false also when the supervisor was closed before the answer arrived
     */
    public CompletableFuture<Boolean> claimUp(String life) {
        return claim("up/" + life, FOR_EVER);
    }

    /**
     * Claims the event that a node has left.
     *
     * @param life identifies one run of the supervisor on that node
     * @return true on exactly one node; false also when the supervisor was closed before the answer arrived
     */
    public CompletableFuture<Boolean> claimDown(String life) {
        claim("up/" + life, AFTER_THE_END_MILLIS);
        return claim("down/" + life, AFTER_THE_END_MILLIS);
    }

    private CompletableFuture<Boolean> claim(String event, long lifeMillis) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        // a unique token, so that a repeated claim can recognize its own earlier attempt
        ClaimNodeEvent claim = new ClaimNodeEvent(UUID.randomUUID().toString(), lifeMillis);
        calls.soon(() -> claim(event, claim, result)); // the thread of the caller may belong to Hazelcast
        return result;
    }

    private void claim(String event, ClaimNodeEvent claim, CompletableFuture<Boolean> result) {
        calls.change(event, claim, 0, (token, failure) -> {
            if (failure == null || stopped.getAsBoolean()) {
                result.complete(claim.token().equals(token));
            } else {
                LOG.debug("no answer yet to the claim of event {}", event, failure);
                calls.later(() -> claim(event, claim, result));
            }
        });
    }
}
