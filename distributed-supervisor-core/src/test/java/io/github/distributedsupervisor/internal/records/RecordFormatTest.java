package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
            TIME + 1,
            false);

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

    /** Version 2 has the same fields. Its numbers have seven bits in each byte, and its lengths are one higher. */
    private static final String VERSION_2 = "02"
            + "05726f6f6d07726f6f6d2d3104010203" // type, name, arguments
            + "0100d20907a846" // restart, shutdown, restart intensity
            + "086e6f64652dc3a901e0d4030104612e42" // pin, idle time, answers
            + "02" // two planned runs
            + "0562696c6c0e30203020362031202a202a205a0180bcd9f29e34" // a schedule
            + "01c8a4d9f29e34b0acd9f29e3498b4d9f29e34046f6464" // its last run
            + "0b747269616c2d6f766572010081bcd9f29e3400" // a reminder, without a last run
            + "01" // paused
            + "050000000000000001000000000000000204" // revision, change id, phase
            + "00076e6f64652d62" // no host, target
            + "80bcd9f29e340000000000000003000000000000000401030908" // incarnation, start id, has run, state
            + "0102020b0c" // restarts
            + "01040504612e42" // a failure
            + "0762726f6b656e09617420612e422e63" // its message and stack
            + "01076e6f64652d63d20900" // suspicion
            + "80bcd9f29e3481bcd9f29e34"; // last move, last change

    @ParameterizedTest
    @ValueSource(strings = {VERSION_1, VERSION_2})
    void readsEachVersion(String hex) throws IOException {
        assertThat(RecordFormat.fromBytes(HexFormat.of().parseHex(hex)))
                .usingRecursiveComparison()
                .isEqualTo(RECORD);
    }

    @Test
    void exceptionsOfTheLibraryInFormat4HaveTheirNamesOfToday() throws IOException {
        byte[] name = "io.github.distributedsupervisor.ChildNotFoundException".getBytes(StandardCharsets.UTF_8);
        String hex = ("04" + VERSION_1.substring(2, VERSION_1.indexOf("000000020000000462696c6c"))
                        + VERSION_1.substring(VERSION_1.indexOf("00000000000000050000000000000001")))
                .replace(
                        "00000003612e42",
                        "%08x".formatted(name.length) + HexFormat.of().formatHex(name));

        ChildRecord read = RecordFormat.fromBytes(HexFormat.of().parseHex(hex));

        assertThat(read.spec().answers()).containsExactly(ChildNotFoundException.class.getName());
        assertThat(read.history().lastFailure().type()).isEqualTo(ChildNotFoundException.class.getName());
        assertThat(read.changedAt()).isEqualTo(RECORD.changedAt());
    }

    @Test
    void writesVersion2() {
        assertThat(HexFormat.of().formatHex(RecordFormat.toBytes(RECORD))).isEqualTo(VERSION_2);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 127, 128, Integer.MAX_VALUE, Long.MAX_VALUE, -1, Long.MIN_VALUE})
    void anyNumberIsReadAsWritten(long number) throws IOException {
        byte[] bytes = RecordFormat.toBytes(RECORD.withRevision(number));

        assertThat(RecordFormat.fromBytes(bytes).revision()).isEqualTo(number);
    }

    @Test
    void refusesNumberWithoutEnd() {
        assertThatThrownBy(() -> RecordFormat.fromBytes(HexFormat.of().parseHex("02" + "ff".repeat(20))))
                .hasMessageContaining("damaged record");
    }

    @Test
    void refusesALaterVersion() {
        byte[] bytes = RecordFormat.toBytes(RECORD);
        bytes[0] = 7;

        assertThatThrownBy(() -> RecordFormat.fromBytes(bytes))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("upgrade");
    }

    @Test
    void onlyATransactionalChildHasFormat9AndKeepsItUntilItsNameIsFree() throws IOException {
        ChildRecord transactional = RECORD.followsRow(true);
        ChildRecord tombstone = transactional.removed(null, 1);
        ChildRecord next = ChildRecord.create(RECORD.spec(), tombstone, "host", UUID.randomUUID(), 2);

        for (ChildRecord each :
                List.of(transactional, transactional.passive(null, 0, 1).claimedBy("host", 2), tombstone, next)) {
            byte[] bytes = RecordFormat.toBytes(each);
            assertThat(bytes[0]).isEqualTo((byte) 9);
            assertThat(RecordFormat.fromBytes(bytes).followsRow()).isTrue();
        }
        assertThat(RecordFormat.toBytes(transactional.followsRow(false))).isEqualTo(RecordFormat.toBytes(RECORD));
    }
}
