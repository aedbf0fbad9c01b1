package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.codec.SimpleValues;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.turn.state.Receipts;
import java.io.IOException;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReceiptsTest {

    private static final UUID SENDER = new UUID(1, 2);
    private static final Receipts.Id KEY = Receipts.Id.ofKey(new UUID(3, 4));
    private static final byte[] STATE = {0, 0, 0, 1, 42};

    private final Receipts receipts = new Receipts();

    private void end(Receipts.Id id, long arguments, long until, byte[] answer) {
        receipts.put(Receipts.Receipt.open(id, arguments, new byte[0], until).ended(until, answer));
    }

    /** These bytes are two receipts for a node of 0.3.0, which keeps both in their order. */
    @Test
    void detailsAreSavedAsAReceiptOfFormat8AndDoNotCountAsKeys() {
        receipts.put(Receipts.Receipt.open(KEY, 5, new byte[] {8, 9}, 1).ended(0x2000, new byte[] {7}));
        byte[] saved = receipts.addTo(STATE);
        assertThat(HexFormat.of().formatHex(saved))
                .isEqualTo("8d57a7e8" + "0000004b" + "0000000000002000" + "00000000"
                        + "00000000000000030000000000000004" + "0000000000000005" + "0000000000002000" + "000107"
                        + "00000000000000040000000000000004" + "0000000000000000" + "0000000000002000" + "00020809"
                        + "000000012a");

        Receipts restored = Receipts.of(saved, 0x1000);
        assertThat(restored.find(KEY).details()).containsExactly(8, 9);
        assertThat(restored.bytesOfKeys()).isEqualTo(35);
        assertThat(restored.addTo(STATE)).isEqualTo(saved);
        restored.cancel(KEY);
        assertThat(restored.addTo(STATE)).isEqualTo(STATE);
        assertThat(Receipts.of(saved, 0x2000).addTo(STATE)).isEqualTo(STATE);
    }

    @Test
    void lateCopyOfAClosedCallIsRefusedAlsoAfterARestart() {
        Receipts.Id first = new Receipts.Id(SENDER, 1);
        receipts.heardFrom(SENDER, 1, 9_000);
        end(first, 0, 0, new byte[] {7});
        receipts.heardFrom(SENDER, 2, 9_000);
        Receipts restored = Receipts.of(receipts.addTo(STATE), 8_999);
        restored.heardFrom(SENDER, 1, 5_000);
        assertThat(restored.find(first)).isNull();
        assertThat(restored.isClosed(first)).isTrue();
        assertThat(Receipts.of(restored.addTo(STATE), 9_000).addTo(STATE)).isEqualTo(STATE);
    }

    @Test
    void formatIsStable() {
        end(KEY, 5, 0x2000, new byte[] {7});
        assertThat(HexFormat.of().formatHex(receipts.addTo(STATE)))
                .isEqualTo(
                        "8d57a7e8" + "00000027" + "0000000000002000" + "00000000" + "00000000000000030000000000000004"
                                + "0000000000000005" + "0000000000002000" + "000107" + "000000012a");
    }

    @Test
    void onlyARecordWithReceiptsHasFormat8() throws IOException {
        end(KEY, 5, 9_000, new byte[] {7});
        ChildRecord plain = TestRecords.created(1).checkpointed(STATE);
        ChildRecord used = plain.checkpointed(receipts.addTo(STATE));
        assertThat(Stream.of(plain, used, used.removed(null, 8_999), used.removed(null, 9_000))
                        .map(record -> (int) RecordFormat.toBytes(record)[0]))
                .containsExactly(2, 8, 8, 2);
        byte[] remains = RecordFormat.fromBytes(RecordFormat.toBytes(used.removed(null, 2)))
                .state();
        assertThat(Receipts.stateIn(remains)).isNull();
        assertThat(Receipts.of(remains, 2).find(KEY).answer()).containsExactly(7);
    }

    @Test
    void theDocumentedNumberFitsIntoTheDefaultLimit() {
        byte[] number = new byte[1 + SimpleValues.encode(1L).length];
        for (int i = 0; i < 23_000; i++) {
            end(Receipts.Id.ofKey(new UUID(7, i)), 0, 9_000, number);
        }

        assertThat(receipts.bytes()).isLessThan(Settings.DEFAULT.maxReceiptsSize());
    }
}
