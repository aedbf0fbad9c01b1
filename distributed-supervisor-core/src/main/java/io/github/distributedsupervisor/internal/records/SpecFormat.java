package io.github.distributedsupervisor.internal.records;

import static io.github.distributedsupervisor.internal.records.WireValues.shared;
import static io.github.distributedsupervisor.internal.records.WireValues.writeAll;
import static io.github.distributedsupervisor.internal.records.WireValues.writeBytes;
import static io.github.distributedsupervisor.internal.records.WireValues.writeNumber;
import static io.github.distributedsupervisor.internal.records.WireValues.writeText;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.records.WireValues.Input;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes a {@link StoredSpec}, which is part of records and requests. */
public final class SpecFormat {

    private SpecFormat() {}

    public static void write(StoredSpec spec, DataOutput out) throws IOException {
        writeText(spec.type(), out);
        writeText(spec.name(), out);
        writeBytes(spec.arguments(), out);
        out.writeByte(spec.restart().ordinal());
        out.writeByte(spec.shutdown().mode().ordinal());
        writeNumber(spec.shutdown().timeout().toMillis(), out);
        writeNumber(spec.intensity().maxRestarts(), out);
        writeNumber(spec.intensity().within().toMillis(), out);
        NodePin pin = spec.pin();
        writeText(pin == null ? null : pin.node(), out);
        out.writeBoolean(pin != null && pin.required());
        writeNumber(spec.passivateMillis(), out);
        writeAll(spec.notes().addTo(spec.answers()), WireValues::writeText, out);
        writeAll(spec.runs(), SpecFormat::writeRun, out);
        out.writeBoolean(spec.paused());
    }

    public static StoredSpec read(DataInput in) throws IOException {
        return read(new Input(in));
    }

    static StoredSpec read(Input in) throws IOException {
        boolean hasRuns = in.version() != RecordFormat.EARLIEST;
        return SpecNotes.separate(new StoredSpec(
                in.requireText(),
                in.requireText(),
                Objects.requireNonNull(in.readBytes()),
                Restart.values()[in.readByte()],
                shutdown(Shutdown.Mode.values()[in.readByte()], Duration.ofMillis(in.readLong())),
                shared(RestartIntensity.DEFAULT, new RestartIntensity(in.readInt(), Duration.ofMillis(in.readLong()))),
                pin(in.readText(), in.readBoolean()),
                in.readLong(),
                Set.copyOf(in.readAll(Input::readExceptionName)),
                hasRuns ? List.copyOf(in.readAll(SpecFormat::readRun)) : List.of(),
                hasRuns && in.readBoolean()));
    }

    private static void writeRun(PlannedRun run, DataOutput out) throws IOException {
        writeText(run.name(), out);
        writeText(run.schedule(), out);
        out.writeByte(run.missed().ordinal());
        writeNumber(run.next(), out);
        PastRun last = run.last();
        out.writeBoolean(last != null);
        if (last != null) {
            writeNumber(last.scheduledFor(), out);
            writeNumber(last.firedAt(), out);
            writeNumber(last.endedAt(), out);
            writeText(last.failure(), out);
        }
    }

    private static PlannedRun readRun(Input in) throws IOException {
        return new PlannedRun(
                in.requireText(),
                in.requireText(),
                Missed.values()[in.readByte()],
                in.readLong(),
                in.readBoolean() ? new PastRun(in.readLong(), in.readLong(), in.readLong(), in.readText()) : null);
    }

    /** The factory method returns one shared object for the default timeout. */
    private static Shutdown shutdown(Shutdown.Mode mode, Duration timeout) {
        return mode == Shutdown.Mode.TIMEOUT ? Shutdown.timeout(timeout) : new Shutdown(mode, timeout);
    }

    private static @Nullable NodePin pin(@Nullable String node, boolean required) {
        return node == null ? null : new NodePin(node, required);
    }
}
