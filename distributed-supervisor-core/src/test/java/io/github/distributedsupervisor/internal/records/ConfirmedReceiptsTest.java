package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.turn.Receipts;
import io.github.distributedsupervisor.internal.turn.transactions.StoredReceipt;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a node remembers of the receipts that have left their records. */
class ConfirmedReceiptsTest {

    private static final int LIMIT = 100_000;
    private static final int ANSWER_BYTES = 4_000;
    private static final long RECENT = 600_000;
    private static final long EXPIRY = 9_000_000;

    private final ConfirmedReceipts ofNode = new ConfirmedReceipts(LIMIT);

    private static Receipts.Id id(int key) {
        return Receipts.Id.ofKey(new UUID(7, key));
    }

    /** A record with the receipt of one call, which is recent for longer than those with lower keys. */
    @SuppressWarnings("ByteBufferBackingArray") // the frame is a whole array
    private static byte[] frameWith(int key, long row) {
        UUID details = ReceiptEntries.idOfDetails(id(key).source());
        ByteBuffer out = ReceiptFrame.around(new byte[0], 4 + 2 * ReceiptEntries.BYTES + ANSWER_BYTES, EXPIRY);
        out.putInt(0).putLong(7).putLong(key).putLong(5).putLong(RECENT + key);
        out.putShort((short) ANSWER_BYTES).put(new byte[ANSWER_BYTES]);
        out.putLong(details.getMostSignificantBits()).putLong(details.getLeastSignificantBits());
        return out.putLong(row).putLong(RECENT + key).putShort((short) 0).array();
    }

    private Receipts instance() {
        Receipts receipts = new Receipts();
        receipts.rememberConfirmedIn(ofNode);
        return receipts;
    }

    private static void call(Receipts receipts, int key) {
        receipts.put(
                Objects.requireNonNull(Receipts.of(frameWith(key, EXPIRY), 0).find(id(key))));
        receipts.wereSaved(receipts.frame());
        receipts.dropThoseWithRows(LIMIT);
    }

    private static List<Long> keysToWrite(Receipts receipts) {
        return ReceiptEntries.unsaved(receipts.frame(), false).stream()
                .map(row -> row.key().getLeastSignificantBits())
                .toList();
    }

    @Test
    void manyInstancesWithLargeResultsShareOneLimitAndKeepTheNewest() {
        List<Receipts> instances = Stream.generate(this::instance).limit(500).toList();
        IntStream.range(0, 500).forEach(each -> call(instances.get(each), each));

        List<Integer> known = IntStream.range(0, 500)
                .filter(each -> instances.get(each).find(id(each)) != null)
                .boxed()
                .toList();

        assertThat(known).hasSizeBetween(20, LIMIT / ANSWER_BYTES).allMatch(each -> each >= 500 - known.size());
        assertThat(instances.get(498).find(id(499))).as("of another instance").isNull();
    }

    @Test
    void afterALossOnlyTheNewestReturnToTheRecord() {
        Receipts receipts = instance();
        IntStream.range(0, 10).forEach(key -> call(receipts, key));
        assertThat(keysToWrite(receipts)).isEmpty();

        receipts.saveAgain(3 * (ReceiptEntries.BYTES + ANSWER_BYTES));

        assertThat(keysToWrite(receipts)).containsExactlyInAnyOrder(7L, 8L, 9L);
    }

    @Test
    void theReceiptOfAnEarlierInstanceReturnsForItsRecentTime() {
        Receipts receipts = Receipts.of(frameWith(1, ReceiptEntries.HAS_ROW), 0);
        receipts.rememberConfirmedIn(ofNode);
        receipts.dropThoseWithRows(LIMIT);

        receipts.saveAgain(LIMIT);

        assertThat(ReceiptEntries.unsaved(receipts.frame(), false))
                .map(StoredReceipt::expiresAt)
                .containsExactly(RECENT + 1);
        assertThat(receipts.find(id(1)).answer()).hasSize(ANSWER_BYTES);
    }

    @Test
    void aReceiptThatIsNoLongerRecentGoesAlsoWithoutAnotherCall() {
        Receipts idle = instance();
        Receipts called = instance();
        call(idle, 1);
        call(idle, 2);
        call(called, 1);

        called.prune(RECENT + 1);
        assertThat(called.find(id(1))).isNull();
        ofNode.prune(RECENT + 1);

        assertThat(idle.find(id(1))).isNull();
        assertThat(idle.find(id(2))).isNotNull();
    }
}
