package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.operations.HistoryEvent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Converts events to bytes, so that members without this library can keep them. */
final class EventFormat {

    private static final byte VERSION = 1;
    private static final int UNKNOWN = -1;

    private EventFormat() {}

    static byte[] toBytes(HistoryEvent event) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(96);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeByte(event.kind().ordinal());
            out.writeLong(event.at().toEpochMilli());
            out.writeLong(event.incarnation());
            Duration downtime = event.downtime();
            out.writeLong(downtime == null ? UNKNOWN : downtime.toMillis());
            writeText(event.child(), out);
            writeText(event.node(), out);
            writeText(event.from(), out);
            writeText(event.failure(), out);
            writeText(event.schedule(), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Returns null when the value is not an event, or was written by a later version. */
    static @Nullable HistoryEvent fromBytes(Object stored) {
        if (!(stored instanceof byte[] bytes)) {
            return null;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            byte version = in.readByte();
            int kind = in.readByte();
            HistoryEvent.Kind[] known = HistoryEvent.Kind.values();
            if (version != VERSION || kind < 0 || kind >= known.length) {
                return null;
            }
            Instant at = Instant.ofEpochMilli(in.readLong());
            long incarnation = in.readLong();
            long downtime = in.readLong();
            String child = readText(in);
            String node = in.readUTF();
            return new HistoryEvent(
                    at,
                    known[kind],
                    child,
                    incarnation,
                    node,
                    readText(in),
                    downtime == UNKNOWN ? null : Duration.ofMillis(downtime),
                    readText(in),
                    readText(in));
        } catch (IOException e) {
            return null;
        }
    }

    private static void writeText(@Nullable String text, DataOutputStream out) throws IOException {
        out.writeUTF(text == null ? "" : text);
    }

    private static @Nullable String readText(DataInputStream in) throws IOException {
        String text = in.readUTF();
        return text.isEmpty() ? null : text;
    }
}
