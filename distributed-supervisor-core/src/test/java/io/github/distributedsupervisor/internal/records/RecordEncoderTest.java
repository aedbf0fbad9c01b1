package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecordEncoderTest {

    private final RecordEncoder encoder = new RecordEncoder();
    private final ChildRecord first = TestRecords.created(1).followsRow(true);

    @Test
    void writesTheUsualBytesWhileTheSpecChanges() {
        ChildRecord reminded = first.withSpec(first.spec().withRun(StoredSpec.PlannedRun.reminder("r", 5, null)));
        ChildRecord withArguments = first.withSpec(first.spec().withArguments(new byte[] {4}));

        for (ChildRecord each : List.of(first, first.checkpointed(new byte[9]), reminded, first, withArguments)) {
            assertThat(encoder.toStored(each).content()).isEqualTo(RecordFormat.toBytes(each));
        }
    }

    @Test
    void encodesAnUnchangedSpecOnce() {
        byte[] arguments = {1};
        ChildRecord record = first.withSpec(first.spec().withArguments(arguments));
        byte[] before = encoder.toStored(record).content();

        arguments[0] = 9; // only another encoding would see this

        assertThat(encoder.toStored(record).content()).isEqualTo(before);
    }
}
