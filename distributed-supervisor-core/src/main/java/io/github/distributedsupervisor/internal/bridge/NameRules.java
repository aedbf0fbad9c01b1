package io.github.distributedsupervisor.internal.bridge;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which rows with a name are outdated. Pure functions.
 *
 * <p>A sender changes no row, because it would wait for other senders, miss rows outside its snapshot, and deadlock on the gaps
 * that InnoDB locks. It inserts a <i>marker</i> with the name, and then its rows; a cancellation is a marker alone. Each sweep
 * and each attempt <i>settles</i> a name from one snapshot: it withdraws the outdated rows, and then deletes the markers. A
 * withdrawn row is deleted, or only loses its name if an attempt may be running, which can then commit.
 *
 * <p>Ids commit out of order, so a row can appear below one whose attempt has begun, and has not seen the change that the late row
 * announces. That row must survive. Therefore an attempt settles before it begins, and a row outdates another only while it is
 * delayed. The model {@code names.pml} checks this.
 *
 * <p>Code that handles an event and uses its name again means the next one. Its marker <i>spares</i> the rows that were due when
 * its attempt began, so that each listener still gets them. Only a marker that spares nothing withdraws them later. They pile up
 * while a listener is paused, so the table keeps them apart from the rows that each attempt reads.
 */
public final class NameRules {

    /** Begins the name of an event, which has a row for each listener. */
    public static final String OF_EVENT = "e";

    public static final String OF_MESSAGE = "m";

    /** The time of a marker whose sender does not handle its name. */
    public static final long SPARES_NOTHING = 1;

    private static final int NAME_BYTES = 20;

    private NameRules() {}

    /**
     * A row with a name.
     *
     * @param dueSince for a marker, the time up to which it {@link #spares} rows
     * @param unbegun whether it still waits for its first attempt to become due
     */
    public record Row(long id, String name, String receiver, long dueSince, boolean isMarker, boolean unbegun) {}

    /** The text in the table. It is stored, so the calculation must never change. */
    public static String stored(String kind, @Nullable Long tenant, String name) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256")
                    .digest(((tenant == null ? "" : tenant) + "/" + name).getBytes(StandardCharsets.UTF_8));
            return kind + HexFormat.of().formatHex(hash, 0, NAME_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JVM has SHA-256", e);
        }
    }

    /** Whether a marker with this time spares a row with that due time. */
    public static boolean spares(long sparedUntil, long dueSince) {
        return sparedUntil != SPARES_NOTHING && dueSince <= sparedUntil;
    }

    /** The ids of the rows that give up their name, without those of markers. */
    public record Verdict(List<Long> outdated, List<Long> spared) {}

    /** The rows of each name ascend by their ids. */
    public static Verdict judge(List<Row> rows) {
        Verdict verdict = new Verdict(new ArrayList<>(), new ArrayList<>());
        Map<String, Long> marked = new HashMap<>();
        Set<String> taken = new HashSet<>();
        for (int i = rows.size() - 1; i >= 0; i--) {
            Row row = rows.get(i);
            String place = row.name().startsWith(OF_EVENT) ? row.name() + row.receiver() : row.name();
            Long sparedUntil = marked.get(row.name());
            if (row.isMarker()) {
                // what one marker has spared, all others spare that spare anything
                marked.merge(row.name(), row.dueSince(), (later, own) -> later == SPARES_NOTHING ? later : own);
            } else if (sparedUntil != null && spares(sparedUntil, row.dueSince())) {
                verdict.spared().add(row.id());
            } else if (sparedUntil != null || taken.contains(place)) {
                verdict.outdated().add(row.id());
            } else if (row.unbegun()) {
                taken.add(place); // the markers of overlapping senders can both come before their rows
            }
        }
        return verdict;
    }
}
