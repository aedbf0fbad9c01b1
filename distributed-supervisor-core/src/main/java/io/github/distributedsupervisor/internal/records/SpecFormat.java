package io.github.distributedsupervisor.internal.records;

import static io.github.distributedsupervisor.internal.records.WireValues.readAll;
import static io.github.distributedsupervisor.internal.records.WireValues.readBytes;
import static io.github.distributedsupervisor.internal.records.WireValues.readText;
import static io.github.distributedsupervisor.internal.records.WireValues.requireText;
import static io.github.distributedsupervisor.internal.records.WireValues.writeAll;
import static io.github.distributedsupervisor.internal.records.WireValues.writeBytes;
import static io.github.distributedsupervisor.internal.records.WireValues.writeText;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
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

    private static final Shutdown USUAL_SHUTDOWN = Shutdown.timeout(Shutdown.DEFAULT_TIMEOUT);

    private SpecFormat() {}

    public static void write(StoredSpec spec, DataOutput out) throws IOException {
        writeText(spec.type(), out);
        writeText(spec.name(), out);
        writeBytes(spec.arguments(), out);
        out.writeByte(spec.restart().ordinal());
        out.writeByte(spec.shutdown().mode().ordinal());
        out.writeLong(spec.shutdown().timeout().toMillis());
        out.writeInt(spec.intensity().maxRestarts());
        out.writeLong(spec.intensity().within().toMillis());
        NodePin pin = spec.pin();
        writeText(pin == null ? null : pin.node(), out);
        out.writeBoolean(pin != null && pin.required());
        out.writeLong(spec.passivateMillis());
        writeAll(spec.answers(), WireValues::writeText, out);
        writeAll(spec.runs(), SpecFormat::writeRun, out);
        out.writeBoolean(spec.paused());
    }

    public static StoredSpec read(DataInput in) throws IOException {
        return new StoredSpec(
                requireText(in),
                requireText(in),
                Objects.requireNonNull(readBytes(in)),
                Restart.values()[in.readByte()],
                shared(
                        USUAL_SHUTDOWN,
                        new Shutdown(Shutdown.Mode.values()[in.readByte()], Duration.ofMillis(in.readLong()))),
                shared(RestartIntensity.DEFAULT, new RestartIntensity(in.readInt(), Duration.ofMillis(in.readLong()))),
                pin(readText(in), in.readBoolean()),
                in.readLong(),
                Set.copyOf(readAll(in, WireValues::requireText)),
                List.copyOf(readAll(in, SpecFormat::readRun)),
                in.readBoolean());
    }

    /** Lets all children with the usual value share one object. */
    private static <T> T shared(T usual, T read) {
        return usual.equals(read) ? usual : read;
    }

    private static void writeRun(PlannedRun run, DataOutput out) throws IOException {
        writeText(run.name(), out);
        writeText(run.schedule(), out);
        out.writeByte(run.missed().ordinal());
        out.writeLong(run.next());
        PastRun last = run.last();
        out.writeBoolean(last != null);
        if (last != null) {
            out.writeLong(last.scheduledFor());
            out.writeLong(last.firedAt());
            out.writeLong(last.endedAt());
            writeText(last.failure(), out);
        }
    }

    private static PlannedRun readRun(DataInput in) throws IOException {
        return new PlannedRun(
                requireText(in),
                requireText(in),
                Missed.values()[in.readByte()],
                in.readLong(),
                in.readBoolean() ? new PastRun(in.readLong(), in.readLong(), in.readLong(), readText(in)) : null);
    }

    private static @Nullable NodePin pin(@Nullable String node, boolean required) {
        return node == null ? null : new NodePin(node, required);
    }
}
