package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Remembers why this node has claimed children that have not started yet. A claim can take effect after it was given up. The
 * record then names this node, but does not say whether the child was moving, waking or failing over. Control thread only.
 */
final class UnstartedClaims {

    /** Far more than are under way at once. The claims that other nodes have won drop out at this number. */
    static final int MOST = 10_000;

    private record Claim(UUID startId, StartReason reason) {}

    private final Map<String, Claim> claims = new LinkedHashMap<>();

    void note(ChildRecord record, StartReason reason) {
        claims.remove(record.name()); // so that it becomes the newest entry
        claims.put(record.name(), new Claim(record.startId(), reason));
        if (claims.size() > MOST) {
            claims.remove(claims.keySet().iterator().next());
        }
    }

    void started(String name) {
        claims.remove(name);
    }

    /** Why a child starts whose record names this node, although it is not here. Unless a start is owed, its instance was lost. */
    StartReason reasonFor(ChildRecord record) {
        Claim claim = claims.get(record.name());
        if (claim != null && claim.startId().equals(record.startId())) {
            return claim.reason();
        }
        return record.established() || record.phase() != Phase.STARTING ? StartReason.FAILOVER : StartReason.FIRST;
    }
}
