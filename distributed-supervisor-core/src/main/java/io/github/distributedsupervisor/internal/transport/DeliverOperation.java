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

/** One message from a node of 0.6.0, which sends a {@link BatchOperation} only to a node whose announcement it has. */
final class DeliverOperation extends SupervisorOperation {

    private Message message = new Message(null, "");

    /**
     * A message as its receiver has read it.
     *
     * @param unreadable why there is no envelope
     */
    record Message(@Nullable Envelope envelope, String unreadable) {

        static Message read(ObjectDataInput in) {
            try {
                return new Message(readEnvelope(in), "");
            } catch (IOException | RuntimeException e) {
                // from a newer version; if this were thrown, the caller might get no answer
                return new Message(null, FailureText.summaryOf(e));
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
    }

    @Override
    void handOver(MessagingService service, String toSupervisor) {
        message.deliver(service, toSupervisor, reply -> respond(new WireReply(reply)));
    }

    @Override
    public int getClassId() {
        return MessagingSerializerHook.DELIVER;
    }

    static void writeEnvelope(Envelope e, ObjectDataOutput out) throws IOException {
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

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        super.readInternal(in);
        message = Message.read(in);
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
