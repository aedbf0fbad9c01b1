package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.ReceiptEntries;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.turn.transactions.StoredChild;
import io.github.distributedsupervisor.internal.turn.transactions.StoredReceipt;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a node remembers of the receipts whose rows it has written. */
class ConfirmedReceiptsTest {

    private static final int LIMIT = 100_000;
    private static final int ANSWER_BYTES = 4_000;
    private static final long RECENT = 600_000;
    private static final long EXPIRY = 9_000_000;
    private static final long LEAP = RowRules.LEAP;

    private final ConfirmedReceipts receipts = new ConfirmedReceipts(LIMIT);

    private static UUID id(int key) {
        return new UUID(7, key);
    }

    /** A record with the receipt of one call, which is recent for longer than those with lower keys. */
    @SuppressWarnings("ByteBufferBackingArray") // the frame is a whole array
    private static ChildRecord record(String name, long revision, int key, long row) {
        UUID details = ReceiptEntries.idOfDetails(id(key));
        ByteBuffer out = ReceiptFrame.around(new byte[0], 4 + 2 * ReceiptEntries.BYTES + ANSWER_BYTES, EXPIRY);
        out.putInt(0).putLong(7).putLong(key).putLong(5).putLong(RECENT + key);
        out.putShort((short) ANSWER_BYTES).put(new byte[ANSWER_BYTES]);
        out.putLong(details.getMostSignificantBits()).putLong(details.getLeastSignificantBits());
        StoredSpec spec = new StoredSpec("type", name, new byte[0], Restart.PERMANENT, Shutdown.infinity());
        return ChildRecord.create(spec, null, "host", UUID.randomUUID(), 5)
                .checkpointed(out.putLong(row)
                        .putLong(RECENT + key)
                        .putShort((short) 0)
                        .array())
                .withRevision(revision);
    }

    private static ChildRecord at(long revision) {
        return record("a", revision, 0, ReceiptEntries.NO_ROW);
    }

    private void call(String name, int key) {
        receipts.saved(RecordFormat.toStored(record(name, LEAP + key, key, EXPIRY)), 0);
    }

    private List<StoredReceipt> lostAt(long revision) {
        return receipts.lost(RecordFormat.toStored(at(revision)), 1, 100);
    }

    @Test
    void manyChildrenWithLargeResultsShareOneLimitAndKeepTheNewest() {
        IntStream.range(0, 500).forEach(each -> call("c" + each, each));

        List<Integer> known = IntStream.range(0, 500)
                .filter(each -> receipts.find(record("c" + each, LEAP, 0, 0), id(each), 0) != null)
                .boxed()
                .toList();

        assertThat(known).hasSizeBetween(20, LIMIT / ANSWER_BYTES).allMatch(each -> each >= 500 - known.size());
        assertThat(receipts.find(record("c498", LEAP, 0, 0), id(499), 0))
                .as("of another child")
                .isNull();
        assertThat(receipts.affectedBy(1)).hasSameSizeAs(known);
    }

    @Test
    void afterEachLossEachReceiptIsWrittenOnce() {
        IntStream.range(0, 5).forEach(key -> call("a", key));
        StoredChild next = RecordFormat.toStored(at(LEAP + 5));
        assertThat(receipts.lost(next, 0, 3)).isEmpty();

        for (int losses = 1; losses <= 2; losses++) {
            for (int size : new int[] {3, 2, 0}) {
                List<StoredReceipt> page = receipts.lost(next, losses, 3);
                assertThat(page).hasSize(size);
                receipts.saved(next.withReceipts(page), losses);
            }
        }
    }

    @Test
    void theyGoOnlyWithARecordThatHasTheirEffects() {
        call("a", 9);

        assertThat(lostAt(LEAP + 9)).hasSize(1);
        assertThat(lostAt(LEAP + 8)).as("an earlier record").isEmpty();
        assertThat(lostAt(2 * LEAP + 1)).as("the take of another node").isEmpty();
        assertThat(receipts.find(at(2 * LEAP + 1), id(9), 0)).isNull();
    }

    @Test
    void theyDoNotGoWithTheRecordOfAnotherNodeThatHasRepeatedALostTake() {
        call("a", 1);
        StoredChild asleep =
                RecordFormat.toStored(at(LEAP + 2).passive(null, 0, 7).withRevision(LEAP + 3));
        receipts.saved(asleep, 0);

        assertThat(lostAt(LEAP + 5)).isEmpty();
        assertThat(receipts.lost(asleep, 1, 100)).hasSize(1);
    }

    @Test
    void theRowOfAChildThatHasLeftMustBeTheOneThatWasLastSaved() {
        call("a", 1);

        assertThat(receipts.isLastSaved(at(LEAP + 1))).isTrue();
        assertThat(receipts.isLastSaved(at(LEAP + 2))).isFalse();
        assertThat(receipts.isLastSaved(at(LEAP + 1).claimedBy("other", 7).withRevision(LEAP + 1)))
                .isFalse();
    }

    @Test
    void aTakeKeepsThemOnlyIfItFollowsTheLastSave() {
        call("a", 9);

        receipts.taken(at(LEAP + 9), at(2 * LEAP + 9), 0);
        assertThat(lostAt(2 * LEAP + 10)).map(StoredReceipt::expiresAt).containsExactly(EXPIRY);

        receipts.taken(at(LEAP + 8), at(2 * LEAP + 8), 0);
        assertThat(lostAt(2 * LEAP + 10)).isEmpty();
        assertThat(receipts.find(at(2 * LEAP + 10), id(9), 0)).isNull();
    }

    @Test
    void theReceiptOfAnEarlierHostReturnsForItsRecentTime() {
        receipts.taken(at(LEAP), record("a", 2 * LEAP, 1, ReceiptEntries.HAS_ROW), 0);

        assertThat(lostAt(2 * LEAP + 1)).map(StoredReceipt::expiresAt).containsExactly(RECENT + 1);
        assertThat(receipts.find(at(2 * LEAP), id(1), 0).content()).hasSizeGreaterThan(ANSWER_BYTES);
    }

    @Test
    void aReceiptThatIsNoLongerRecentGoesAlsoWithoutAnotherCall() {
        call("a", 1);
        call("a", 2);
        assertThat(receipts.find(at(LEAP), id(1), RECENT + 1)).isNull();

        receipts.prune(RECENT + 1);

        assertThat(receipts.find(at(LEAP), id(1), 0)).isNull();
        assertThat(receipts.find(at(LEAP), id(2), 0)).isNotNull();
    }
}
