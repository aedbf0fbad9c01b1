package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of one message in a {@link BatchOperation}, and what its receiver has read from them.
 *
 * @param unreadable why there is no envelope
 */
@SuppressWarnings("EnumOrdinal") // the position of a kind is its byte, so new kinds are added at the end
record WireEnvelope(@Nullable Envelope envelope, String unreadable) {

    static WireEnvelope read(ObjectDataInput in) {
        try {
            return new WireEnvelope(readEnvelope(in), "");
        } catch (IOException | RuntimeException e) {
            // from a newer version; if this were thrown, the caller might get no answer
            return new WireEnvelope(null, FailureText.summaryOf(e));
        }
    }

    /** @param replyTo gets a reply whose payload is encoded */
    void deliver(MessagingService service, String supervisor, Consumer<Reply> replyTo) {
        Receiver receiver = service.receiver(supervisor);
        if (envelope == null) {
            replyTo.accept(new Reply.Invalid(
                    "its node cannot read the message (" + unreadable + "); run the same version on all nodes"));
        } else if (receiver == null) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else if (envelope.kind() == Envelope.Kind.STREAM_SIGNAL) {
            receiver.deliver(envelope, replyTo); // each element of a frame is encoded and checked already
        } else {
            String name = envelope.name();
            receiver.deliver(envelope, reply -> replyTo.accept(service.encoded(supervisor, name, reply)));
        }
    }

    static void write(Envelope e, ObjectDataOutput out) throws IOException {
        out.writeString(e.name());
        out.writeByte(e.kind().ordinal());
        out.writeByteArray(e.payload().encodedBytes());
        out.writeLong(e.remainingMillis());
        NodeIds.write(e.sender(), out);
        out.writeLong(e.session());
        out.writeLong(e.sequence());
        WireFormat.writeList(out, e.callers(), (caller, to) -> to.writeString(caller));
        WireFormat.writeMap(out, e.headers(), (header, to) -> to.writeString(header));
    }

    private static Envelope readEnvelope(ObjectDataInput in) throws IOException {
        String name = WireFormat.readText(in);
        Envelope.Kind kind = Envelope.Kind.values()[in.readByte()];
        Payload payload = Payload.ofBytes(WireFormat.readBytes(in));
        long remainingMillis = in.readLong();
        String sender = NodeIds.read(in);
        long session = in.readLong();
        long sequence = in.readLong();
        List<String> callers = WireFormat.readList(in, WireFormat::readText);
        Map<String, String> headers = WireFormat.readMap(in, WireFormat::readText);
        return new Envelope(name, kind, payload, remainingMillis, callers, sender, session, sequence, headers);
    }
}
