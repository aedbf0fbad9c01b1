package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** How a short lease fits into the columns of {@code supervisor_group}. */
final class LeaseColumns {

    private static final String FIRST_WORD = "lease";
    private static final int WORDS_BEFORE_WISHES = 3;

    private LeaseColumns() {}

    /**
     * The {@code cluster_name} of all leases of one supervisor. It hides them from each statement about a cluster, also from those of
     * earlier releases, and lets the primary key find them whatever its collation is.
     */
    static String clusterOf(Owner owner) {
        UUID hash = UUID.nameUUIDFromBytes(owner.supervisor().getBytes(StandardCharsets.UTF_8));
        return "~leases " + HexFormat.of().toHexDigits(hash.getLeastSignificantBits()) + " " + owner.cluster();
    }

    /** The column {@code nodes}. */
    static String textOf(LeaseRow row) {
        StringBuilder text = new StringBuilder(String.join(" ", FIRST_WORD, row.node(), row.member()));
        new TreeMap<>(row.wishes())
                .forEach((name, holder) -> text.append(' ')
                        .append(URLEncoder.encode(name, StandardCharsets.UTF_8))
                        .append('=')
                        .append(holder));
        return text.toString();
    }

    /**
     * Skips the words that it does not know. A row whose text an administrator has overwritten still is a lease, because its process
     * may live. It names nobody until its next renewal.
     */
    static LeaseRow rowOf(String id, long beat, long endMillis, String text) {
        String[] words = text.split(" ", -1);
        if (words.length < WORDS_BEFORE_WISHES || !words[0].equals(FIRST_WORD)) {
            return new LeaseRow(id, beat, endMillis, "", "", Map.of());
        }
        Map<String, String> wishes = new HashMap<>();
        for (int place = WORDS_BEFORE_WISHES; place < words.length; place++) {
            String[] wish = words[place].split("=", 2);
            if (wish.length == 2) {
                wishes.put(URLDecoder.decode(wish[0], StandardCharsets.UTF_8), wish[1]);
            }
        }
        return new LeaseRow(id, beat, endMillis, words[1], words[2], wishes);
    }
}
