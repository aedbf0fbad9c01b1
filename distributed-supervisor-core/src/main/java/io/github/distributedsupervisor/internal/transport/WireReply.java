package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Thrown;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The serialized form of a {@link Reply}. The payload of an answer must already be encoded. */
final class WireReply implements RegistrySerialization.Numbered {

    private static final byte ACCEPTED = 0;
    private static final byte ANSWER = 1;
    private static final byte FAILED = 2;
    private static final byte INVALID = 3;
    private static final byte REFUSED = 4;
    private static final byte LOST = 5;
    private static final byte TOO_LARGE = 6;

    private @Nullable Reply reply;

    WireReply() {}

    WireReply(Reply reply) {
        this.reply = reply;
    }

    Reply reply() {
        return Objects.requireNonNull(reply);
    }

    @Override
    public void writeData(ObjectDataOutput out) throws IOException {
        Reply r = reply();
        if (r instanceof Reply.Accepted) {
            out.writeByte(ACCEPTED);
        } else if (r instanceof Reply.Answer answer) {
            out.writeByte(ANSWER);
            out.writeByteArray(answer.payload().encodedBytes());
        } else if (r instanceof Reply.Failed failed) {
            out.writeByte(FAILED);
            out.writeString(failed.type());
            out.writeString(failed.message());
            out.writeString(failed.stack());
            out.writeBoolean(failed.crashed());
            out.writeBoolean(failed.refused());
            WireFormat.writeNested(out, failed.thrown(), WireReply::writeThrown);
        } else if (r instanceof Reply.Invalid invalid) {
            out.writeByte(INVALID);
            out.writeString(invalid.message());
        } else if (r instanceof Reply.Refused refused) {
            out.writeByte(REFUSED);
            out.writeByte(refused.reason().ordinal());
            out.writeString(refused.betterNode());
        } else if (r instanceof Reply.Lost lost) {
            out.writeByte(LOST);
            out.writeString(lost.cause());
        } else if (r instanceof Reply.TooLarge tooLarge) {
            out.writeByte(TOO_LARGE);
            out.writeLong(tooLarge.size());
            out.writeLong(tooLarge.limit());
        }
    }

    @Override
    public void readData(ObjectDataInput in) {
        reply = read(in);
    }

    static Reply read(ObjectDataInput in) {
        try {
            return readReply(in);
        } catch (IOException
                | RuntimeException e) { // from a newer version; if this were thrown, the caller would get no answer
            return new Reply.Lost("this node cannot read the answer (" + FailureText.summaryOf(e) + ")");
        }
    }

    private static Reply readReply(ObjectDataInput in) throws IOException {
        byte kind = in.readByte();
        return switch (kind) {
            case ACCEPTED -> Reply.Accepted.INSTANCE;
            case ANSWER -> new Reply.Answer(Payload.ofBytes(WireFormat.readBytes(in)));
            case FAILED -> readFailed(in);
            case INVALID -> new Reply.Invalid(WireFormat.readText(in));
            case REFUSED -> new Reply.Refused(Reply.Reason.values()[in.readByte()], in.readString());
            case LOST -> new Reply.Lost(WireFormat.readText(in));
            case TOO_LARGE -> new Reply.TooLarge(in.readLong(), in.readLong());
            default -> throw new IOException("unknown kind of reply " + kind);
        };
    }

    private static Reply readFailed(ObjectDataInput in) throws IOException {
        String type = WireFormat.readText(in);
        String message = WireFormat.readText(in);
        String stack = WireFormat.readText(in);
        boolean crashed = in.readBoolean();
        return new Reply.Failed(type, message, stack, crashed, in.readBoolean(), readThrown(in, 1));
    }

    private static void writeThrown(Thrown thrown, ObjectDataOutput out) throws IOException {
        out.writeInt(thrown.layers().size());
        for (Thrown.Layer layer : thrown.layers()) {
            out.writeString(layer.type());
            out.writeString(layer.problem());
            WireFormat.writeMap(out, layer.values(), (value, to) -> to.writeByteArray(value));
        }
        out.writeString(thrown.message());
        out.writeString(thrown.innerMessage());
        WireFormat.writeNested(out, thrown.cause(), WireReply::writeThrown);
    }

    private static @Nullable Thrown readThrown(ObjectDataInput outer, int depth) throws IOException {
        return WireFormat.readNested(outer, in -> {
            if (depth > Thrown.DEEPEST) {
                throw new IOException("an exception has too many causes");
            }
            List<Thrown.Layer> layers = WireFormat.readList(in, WireReply::readLayer);
            return new Thrown(layers, in.readString(), in.readString(), readThrown(in, depth + 1));
        });
    }

    private static Thrown.Layer readLayer(ObjectDataInput in) throws IOException {
        String type = WireFormat.readText(in);
        String problem = WireFormat.readText(in);
        return new Thrown.Layer(type, WireFormat.readMap(in, WireFormat::readBytes), problem);
    }

    @Override
    public int getClassId() {
        return MessagingSerializerHook.REPLY;
    }
}
