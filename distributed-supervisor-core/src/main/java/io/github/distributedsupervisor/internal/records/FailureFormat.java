package io.github.distributedsupervisor.internal.records;

import static io.github.distributedsupervisor.internal.records.WireValues.writeAll;
import static io.github.distributedsupervisor.internal.records.WireValues.writeNumber;
import static io.github.distributedsupervisor.internal.records.WireValues.writeText;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.records.WireValues.Input;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;

/** Reads and writes a {@link ChildFailure} and a {@link RestartHistory}. */
public final class FailureFormat {

    private FailureFormat() {}

    public static void write(ChildFailure failure, DataOutput out) throws IOException {
        writeNumber(failure.at().toEpochMilli(), out);
        writeNumber(failure.incarnation(), out);
        writeText(failure.type(), out);
        writeText(failure.message(), out);
        writeText(failure.stack(), out);
    }

    public static ChildFailure read(DataInput in) throws IOException {
        return read(new Input(in));
    }

    private static ChildFailure read(Input in) throws IOException {
        return new ChildFailure(
                Instant.ofEpochMilli(in.readLong()),
                in.readLong(),
                in.readExceptionName(),
                in.requireText(),
                in.requireText());
    }

    static void write(RestartHistory history, DataOutput out) throws IOException {
        writeNumber(history.restarts(), out);
        writeNumber(history.failures(), out);
        writeAll(history.recent(), WireValues::writeNumber, out);
        writeAll(history.lastFailures(), FailureFormat::write, out);
        PoisonSuspicion suspicion = history.suspicion();
        writeNumber(suspicion.deaths(), out);
        writeText(suspicion.node(), out);
        writeNumber(suspicion.ranMillis(), out);
        out.writeBoolean(suspicion.trusted());
        writeNumber(history.movedAt(), out);
    }

    static RestartHistory readHistory(Input in) throws IOException {
        RestartHistory history = new RestartHistory(
                in.readInt(),
                in.readInt(),
                in.readAll(Input::readLong),
                in.readAll(FailureFormat::read),
                new PoisonSuspicion(in.readInt(), in.readText(), in.readLong(), in.readBoolean()),
                in.readLong());
        return WireValues.shared(RestartHistory.NONE, history);
    }
}
