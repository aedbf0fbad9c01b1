package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Finds what a child has sent or published, for {@code MessageTable.search}. Without an index for that, it reads each message. */
record OriginSearch(DueMessages rows) {

    /** Each page would read so many entries of the index again, so more are found by one pass through the table. */
    private static final int MOST_IDS = 5_000;

    /** The headers at which the entries of the index begin. */
    private static final List<String> HEADERS = List.of("!publisher", "!sender");

    List<StoredMessage> after(long id, byte[] origin, byte[] markOfEvents, int limit) {
        String position = "POSITION(? IN " + DueMessages.BEGINNING + ")";
        Sql which = Sql.of(
                Owner.WHERE + " AND id > ? AND (" + position + " > 0 OR (receiver LIKE ? AND " + position + " = 0))",
                rows.owner().key(),
                id,
                origin,
                "%:" + DurableListener.ID,
                markOfEvents);
        if (rows.hints().hasOrigins()) {
            List<Long> candidates = candidates(origin);
            if (candidates.size() < MOST_IDS) {
                which = which.and(rows.statements().transactions().hasId(candidates));
            }
        }
        return rows.beginnings(
                which.text() + " ORDER BY id" + rows.statements().dialect().limit(limit), which.values());
    }

    private List<Long> candidates(byte[] origin) {
        List<byte[]> bounds = new ArrayList<>(List.of(new byte[0], new byte[0]));
        for (String header : HEADERS) {
            byte[] whole = ByteBuffer.allocate(Integer.BYTES + header.length() + origin.length)
                    .putInt(header.length())
                    .put(header.getBytes(StandardCharsets.UTF_8))
                    .put(origin)
                    .array();
            byte[] lowest = Arrays.copyOf(whole, Math.min(whole.length, IndexHints.ORIGIN_BYTES));
            byte[] highest = Arrays.copyOf(lowest, IndexHints.ORIGIN_BYTES);
            Arrays.fill(highest, lowest.length, highest.length, (byte) 0xff);
            bounds.addAll(List.of(lowest, highest));
        }
        String range = "(SELECT id FROM " + rows.table() + " WHERE " + IndexHints.ORIGIN + " BETWEEN ? AND ? ORDER BY "
                + IndexHints.ORIGIN + " LIMIT " + MOST_IDS + ")";
        return rows.statements()
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(
                        String.join(" UNION ALL ", Collections.nCopies(bounds.size() / 2, range)),
                        (row, number) -> row.getLong(1),
                        bounds);
    }
}
