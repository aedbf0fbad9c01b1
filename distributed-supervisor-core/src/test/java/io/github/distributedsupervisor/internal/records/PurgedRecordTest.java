package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** No outdated record gives a purged child its data back. */
@SuppressWarnings("ByteBufferBackingArray") // the frame is a whole array
class PurgedRecordTest {

    private static final byte[] ADDRESS = "Elm Street".getBytes(StandardCharsets.UTF_8);

    private final ChildRecord running = ChildRecord.create(
                    new StoredSpec("cart", "cart:ann", ADDRESS, Restart.PERMANENT, Shutdown.infinity())
                            .pinned(new NodePin("a", false)),
                    null,
                    "a",
                    UUID.randomUUID(),
                    1_000)
            .running(1_001)
            .checkpointed(withReceipt());
    private final ChildRecord tombstone = running.removed(null, 2_000).withRevision(1);
    private final ChildRecord purged = tombstone.purged().withRevision(2);

    private static byte[] withReceipt() {
        ByteBuffer frame = ReceiptFrame.around(ADDRESS, Integer.BYTES + ADDRESS.length, Long.MAX_VALUE);
        return frame.putInt(0).put(ADDRESS).array();
    }

    private static String bytesOf(ChildRecord record) {
        return new String(RecordFormat.toBytes(record), StandardCharsets.ISO_8859_1);
    }

    @Test
    void hasNothingButItsNameInTheFormatOfEarlierReleases() throws IOException {
        byte[] bytes = RecordFormat.toBytes(purged);

        assertThat(bytesOf(tombstone)).contains("Elm Street");
        assertThat(bytesOf(purged)).doesNotContain("Elm Street");
        assertThat(bytes[0]).isEqualTo(RecordFormat.VERSION);
        assertThat(RecordFormat.fromBytes(bytes).isPurged()).isTrue();
        assertThat(tombstone.isPurged()).isFalse();
    }

    @Test
    void noMergeBringsReceiptsBack() {
        ChildRecord takenOver = running.claimedBy("b", 1_500).running(1_501);
        for (ChildRecord stale :
                List.of(tombstone, running.withRevision(9), running.passive(null, 0, 1_900), takenOver)) {
            for (ChildRecord merged : List.of(RecordMerge.merge(stale, purged), RecordMerge.merge(purged, stale))) {
                assertThat(merged.phase()).isIn(Phase.REMOVED, Phase.STOPPING);
                assertThat(merged.state()).as("after a merge with %s", stale).isNull();
            }
        }
    }
}
