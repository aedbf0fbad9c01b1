package io.github.distributedsupervisor.internal.cluster.database;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the members that have stopped renewing their rows. It counts this node's own renewals instead of time, so
 * neither a slow database nor a pause of this node makes another one look dead. Not thread-safe.
 */
public final class StillRows {

    private static final int RENEWALS = 2;

    /** The row of another process. */
    public record Row(String address, Instant renewedAt) {}

    /** For how many of this node's renewals each row has been the same. */
    private Map<Row, Integer> unchanged = Map.of();

    /** Notes the rows that were read after a successful renewal. Returns the addresses whose rows all stand still. */
    public Set<String> see(Collection<Row> rows) {
        Map<Row, Integer> counts = new HashMap<>();
        Set<String> still = new TreeSet<>();
        Set<String> renewed = new TreeSet<>();
        for (Row row : rows) {
            int count = unchanged.getOrDefault(row, -1) + 1;
            counts.put(row, count);
            (count >= RENEWALS ? still : renewed).add(row.address());
        }
        unchanged = counts;
        still.removeAll(renewed);
        return still;
    }

    /** Begins the count again after a failed statement, because the others may not have reached the database either. */
    public void interrupt() {
        unchanged = Map.of();
    }
}
