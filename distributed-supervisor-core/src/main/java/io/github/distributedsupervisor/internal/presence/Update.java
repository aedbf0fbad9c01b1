package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Feed} sends to a {@link Copy}.
 *
 * @param sequence its number in the session, from 0
 * @param header what the sender says about itself
 * @param complete whether no change waits behind it
 */
record Update(long session, long sequence, Header header, boolean complete, List<Notice> notices) {

    /** In the place of a child's name, which cannot have this character. */
    static final String RECEIVER = "#presence";

    /** The first byte. It is no type of a stream's signal, so a node of 0.7.0 answers that it cannot read the update. */
    private static final byte FORMAT = -16;

    private static final long REPLY_MILLIS = 5_000;

    /**
     * @param wantsWorkers whether the receiver is to send its workers too
     * @param round the sender's latest round
     * @param echo the latest round of the receiver that the sender has seen
     */
    record Header(String author, String nodeName, boolean wantsWorkers, long round, long echo) {}

    Envelope toEnvelope(String sender) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeLong(session);
            out.writeLong(sequence);
            out.writeUTF(header.author());
            out.writeUTF(header.nodeName());
            out.writeBoolean(header.wantsWorkers());
            out.writeLong(header.round());
            out.writeLong(header.echo());
            out.writeBoolean(complete);
            out.writeInt(notices.size());
            for (Notice notice : notices) {
                write(notice, out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Payload payload = Payload.ofBytes(bytes.toByteArray());
        return new Envelope(
                RECEIVER, Envelope.Kind.STREAM_SIGNAL, payload, REPLY_MILLIS, List.of(), sender, 0, 0, Map.of());
    }

    private static void write(Notice notice, DataOutputStream out) throws IOException {
        Notice.End end = notice.end();
        out.writeUTF(notice.name());
        out.writeLong(notice.stamp());
        out.writeUTF(notice.type());
        out.writeUTF(end == null ? "" : end.reason().name());
        if (end != null) {
            out.writeLong(end.registered());
        }
    }

    /** Null for an update that this version cannot read. It ignores bytes at the end. */
    static @Nullable Update of(Envelope envelope) {
        try (DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(envelope.payload().encodedBytes()))) {
            if (in.readByte() != FORMAT) {
                return null;
            }
            long session = in.readLong();
            long sequence = in.readLong();
            Header header = new Header(in.readUTF(), in.readUTF(), in.readBoolean(), in.readLong(), in.readLong());
            boolean complete = in.readBoolean();
            List<Notice> notices = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                notices.add(readNotice(in));
            }
            return new Update(session, sequence, header, complete, notices);
        } catch (IOException e) {
            return null;
        }
    }

    private static Notice readNotice(DataInputStream in) throws IOException {
        String name = in.readUTF();
        long stamp = in.readLong();
        String type = in.readUTF().intern();
        String reason = in.readUTF();
        return new Notice(name, stamp, type, reason.isEmpty() ? null : new Notice.End(reasonOf(reason), in.readLong()));
    }

    private static Reason reasonOf(String name) {
        return Stream.of(Reason.values())
                .filter(reason -> reason.name().equals(name))
                .findFirst()
                .orElse(Reason.UNKNOWN);
    }

    /** The reply of a copy that needs a session greater than this one. */
    static Reply outOfStep(long knownSession) {
        return new Reply.Answer(Payload.ofBytes(
                ByteBuffer.allocate(Long.BYTES).putLong(knownSession).array()));
    }

    static long knownSessionIn(Reply.Answer outOfStep) {
        return ByteBuffer.wrap(outOfStep.payload().encodedBytes()).getLong();
    }
}
