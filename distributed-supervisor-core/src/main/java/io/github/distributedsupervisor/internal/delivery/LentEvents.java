package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The bytes in which an event travels to the node that borrows it. */
final class LentEvents {

    private LentEvents() {}

    static byte[] toBytes(Event event) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StoredMessage row = event.row();
        MessageFailure failure = row.failure();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(row.id());
            out.writeLong(event.key());
            out.writeLong(row.dueSince());
            out.writeBoolean(failure != null);
            if (failure != null) {
                out.writeInt(failure.attempts());
                out.writeLong(failure.retryAt());
                out.writeUTF(failure.cause());
            }
            out.write(row.content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static Event of(String receiver, byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            long id = in.readLong();
            long key = in.readLong();
            long dueSince = in.readLong();
            MessageFailure failure =
                    in.readBoolean() ? new MessageFailure(in.readInt(), in.readLong(), in.readUTF()) : null;
            return new Event(
                    new StoredMessage(id, receiver, dueSince, in.readNBytes(in.available()), failure),
                    key,
                    failure != null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
