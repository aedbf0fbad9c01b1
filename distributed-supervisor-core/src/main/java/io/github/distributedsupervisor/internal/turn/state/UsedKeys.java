package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Knows which request keys of one instance may have rows, so that a new key needs no query. Used on the child's thread only.
 *
 * <p>A receipt is in its child's record before it gets a row, and only the host writes that record. So a key is new if it was in no
 * row and not in the record at some time, and this instance has not saved it since. The rows are read page by page beside the usual
 * queries, so an instance that gets few calls pays little for many receipts. The keys are kept in a Bloom filter, whose only error
 * is a needless query. It misses the rows that a restore brings later, so its answers are {@link UnprovenKeys}.
 */
final class UsedKeys {

    private static final Logger LOG = LogText.logger(UsedKeys.class);

    /** Each row may cost the database a page, and a call should pay for no more than it needs for itself. */
    private static final int PAGE = 200;

    private static final int CALLS_PER_PAGE = 16;

    private static final int FEWEST_BITS = 1 << 12;
    private static final int MOST_BITS = 1 << 22;
    private static final int GROWTH = 4;
    private static final int PROBES = 4;

    /** The filter is then wrong for one key in forty, and is built anew, which also drops the expired keys. */
    private static final int BITS_PER_KEY = 8;

    private final ReceiptStore rows;
    private final Receipts inRecord;

    /** Above {@link #MOST_BITS} if the child has too many receipts, so that each key needs its query. */
    private int bits = FEWEST_BITS;

    /** Most instances that wake get a single call, so the first one reads no page. */
    private int callsBeforePage = 1;

    private @Nullable Filter filter;

    UsedKeys(ReceiptStore rows, Receipts inRecord) {
        this.rows = rows;
        this.inRecord = inRecord;
    }

    /** The keys under some names, as far as they were read. */
    private static final class Filter {
        final BitSet set;
        final int bits;
        final List<String> names;
        int keys;

        /** How many of the names are read completely. */
        int read;

        @Nullable
        UUID last;

        Filter(int bits, List<String> names) {
            this.set = new BitSet(bits);
            this.bits = bits;
            this.names = names;
        }

        boolean isComplete() {
            return read == names.size();
        }

        void add(UUID hash) {
            keys += mayHave(hash) ? 0 : 1;
            for (int probe = 0; probe < PROBES; probe++) {
                set.set(bitOf(hash, probe));
            }
        }

        boolean mayHave(UUID hash) {
            for (int probe = 0; probe < PROBES; probe++) {
                if (!set.get(bitOf(hash, probe))) {
                    return false;
                }
            }
            return true;
        }

        private int bitOf(UUID hash, int probe) {
            long step = (hash.getMostSignificantBits() >>> Integer.SIZE) | 1;
            return (int) ((hash.getLeastSignificantBits() + probe * step) & (bits - 1));
        }
    }

    /** Must be called for each key that the instance puts into its record. */
    void add(UUID hash) {
        if (filter != null) {
            filter.add(hash);
            if (filter.keys > filter.bits / BITS_PER_KEY) {
                filter = null;
            }
        }
    }

    /** Whether these keys need no query. May read a page first. */
    boolean takesForNew(List<StoredReceipt.Key> keys) {
        if (callsBeforePage > 0) {
            callsBeforePage--;
        } else if (bits <= MOST_BITS) {
            tryPage(filter != null ? filter : begin(keys));
        }
        return areNew(keys);
    }

    private boolean areNew(List<StoredReceipt.Key> keys) {
        Filter known = filter;
        if (known == null || !known.isComplete()) {
            return false;
        }
        for (StoredReceipt.Key key : keys) {
            if (!known.names.contains(key.child()) || known.mayHave(key.hash())) {
                return false;
            }
        }
        return true;
    }

    /** Receipts only move from a plain name to that with a tenant. In this order of reading, none can slip through. */
    private Filter begin(List<StoredReceipt.Key> keys) {
        List<String> names = new ArrayList<>(2);
        for (StoredReceipt.Key key : keys) {
            if (!names.contains(key.child())) {
                names.add(TenantNames.hasTenant(key.child()) ? names.size() : 0, key.child());
            }
        }
        Filter begun = new Filter(bits, names);
        inRecord.forEachKey(begun::add);
        filter = begun;
        return begun;
    }

    /** The query for the key may still be answered. */
    private void tryPage(Filter growing) {
        try {
            readPage(growing);
        } catch (RuntimeException e) {
            callsBeforePage = CALLS_PER_PAGE - 1;
            LOG.debug("cannot read the request keys of {}", growing.names, e);
        }
    }

    /** Half of the filter stays free for later keys. */
    private void readPage(Filter growing) {
        while (!growing.isComplete()) {
            List<UUID> page = rows.keysOf(growing.names.get(growing.read), growing.last, PAGE)
                    .orElse(null);
            if (page == null) {
                return;
            }
            callsBeforePage = CALLS_PER_PAGE - 1;
            page.forEach(growing::add);
            if (growing.keys > growing.bits / BITS_PER_KEY / 2) {
                bits = growing.bits * GROWTH;
                filter = null;
                return;
            }
            if (page.size() == PAGE) {
                growing.last = page.get(PAGE - 1);
                return;
            }
            growing.last = null;
            growing.read++;
        }
    }
}
