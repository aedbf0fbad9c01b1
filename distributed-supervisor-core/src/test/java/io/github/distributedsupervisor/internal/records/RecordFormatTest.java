package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Shows that the format of the records does not change by mistake, because stores keep records for a long time. */
class RecordFormatTest {

    private static final long TIME = 1_795_000_000_000L;

    private static final ChildRecord RECORD = new ChildRecord(
            new StoredSpec(
                    "room",
                    "room-1",
                    new byte[] {1, 2, 3},
                    Restart.TRANSIENT,
                    Shutdown.timeout(Duration.ofMillis(1_234)),
                    new RestartIntensity(7, Duration.ofSeconds(9)),
                    new NodePin("node-é", true),
                    60_000,
                    Set.of("a.B"),
                    List.of(
                            new PlannedRun(
                                    "bill",
                                    "0 0 6 1 * * Z",
                                    Missed.SKIP,
                                    TIME,
                                    new PastRun(TIME - 3_000, TIME - 2_000, TIME - 1_000, "odd")),
                            PlannedRun.reminder("trial-over", TIME + 1, null)),
                    true),
            5,
            new UUID(1, 2),
            Phase.RELEASED,
            null,
            "node-b",
            TIME,
            new UUID(3, 4),
            true,
            new byte[] {9, 8},
            new RestartHistory(
                    1,
                    2,
                    List.of(11L, 12L),
                    List.of(TestRecords.failure("broken")),
                    new PoisonSuspicion(1, "node-c", 1_234, false),
                    TIME),
            TIME + 1);

    /** The same record as version 1 writes it. After a release, never change this: add a constant for each version. */
    private static final String VERSION_1 = "01"
            + "00000004726f6f6d00000006726f6f6d2d3100000003010203" // type, name, arguments
            + "010000000000000004d2000000070000000000002328" // restart, shutdown, restart intensity
            + "000000076e6f64652dc3a901000000000000ea600000000100000003612e42" // pin, idle time, answers
            + "00000002" // two planned runs
            + "0000000462696c6c0000000d30203020362031202a202a205a01000001a1ee565e00" // a schedule
            + "01000001a1ee565248000001a1ee565630000001a1ee565a18000000036f6464" // its last run
            + "0000000a747269616c2d6f7665720000000000000001a1ee565e0100" // a reminder, without a last run
            + "01" // paused
            + "00000000000000050000000000000001000000000000000204" // revision, change id, phase
            + "ffffffff000000066e6f64652d62" // no host, target
            + "000001a1ee565e000000000000000003000000000000000401000000020908" // incarnation, start id, has run, state
            + "000000010000000200000002000000000000000b000000000000000c" // restarts
            + "000000010000000000000004000000000000000500000003612e42" // a failure
            + "0000000662726f6b656e00000008617420612e422e63" // its message and stack
            + "00000001000000066e6f64652d6300000000000004d200" // suspicion
            + "000001a1ee565e00000001a1ee565e01"; // last move, last change

    @Test
    void readsAndWritesVersion1() throws IOException {
        assertThat(RecordFormat.fromBytes(HexFormat.of().parseHex(VERSION_1)))
                .usingRecursiveComparison()
                .isEqualTo(RECORD);
        assertThat(HexFormat.of().formatHex(RecordFormat.toBytes(RECORD))).isEqualTo(VERSION_1);
    }

    @Test
    void refusesALaterVersion() {
        byte[] bytes = RecordFormat.toBytes(RECORD);
        bytes[0]++;

        assertThatThrownBy(() -> RecordFormat.fromBytes(bytes))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("upgrade");
    }
}
