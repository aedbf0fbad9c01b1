package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Thrown;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the reply to a call into the bytes in its receipt, and back. The bytes are stored. */
final class KeptAnswer {

    private static final int LARGEST = 4_096;
    private static final byte VALUE = 0;
    private static final byte EXCEPTION = 1;
    private static final byte ONLY_DONE = 2;

    private KeptAnswer() {}

    /** An exception is kept without its stack trace. */
    static byte[] of(Reply reply, MessageCodec codec) {
        byte[] whole = ifItFits(reply, codec);
        return whole[0] == ONLY_DONE && reply instanceof Reply.Failed failed ? ifItFits(asText(failed), codec) : whole;
    }

    /** A call that the child has declined must never look as if it had succeeded. */
    private static Reply asText(Reply.Failed failed) {
        String message = failed.message().substring(0, Math.min(failed.message().length(), LARGEST / 8));
        Thrown.Layer layer = new Thrown.Layer(failed.type(), Map.of(), "it was too large for the receipt of the call");
        return new Reply.Failed(
                failed.type(), message, "", false, failed.refused(), new Thrown(List.of(layer), null, null, null));
    }

    private static byte[] ifItFits(Reply reply, MessageCodec codec) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            if (reply instanceof Reply.Answer answer) {
                out.writeByte(VALUE);
                out.write(answer.payload().bytes(codec));
            } else if (reply instanceof Reply.Failed failed && failed.thrown() != null) {
                out.writeByte(EXCEPTION);
                out.writeUTF(failed.type());
                out.writeUTF(failed.message());
                out.writeBoolean(failed.refused());
                write(failed.thrown(), out);
            }
        } catch (IOException e) {
            bytes.reset(); // a text is too long
        }
        return bytes.size() == 0 || bytes.size() > 1 + LARGEST ? new byte[] {ONLY_DONE} : bytes.toByteArray();
    }

    static Reply toReply(byte[] kept) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(kept))) {
            return switch (in.readByte()) {
                case VALUE -> new Reply.Answer(Payload.ofBytes(in.readNBytes(in.available())));
                case EXCEPTION ->
                    new Reply.Failed(in.readUTF(), in.readUTF(), "", false, in.readBoolean(), readThrown(in));
                default ->
                    Reply.Failed.of(
                            Rejection.NOT_KEPT,
                            "has executed this call before, but has not kept the answer, which had more than " + LARGEST
                                    + " bytes, could not be sent, or had not yet passed the advice of its method. Read the result with another method");
            };
        } catch (IOException e) {
            throw new UncheckedIOException("a receipt is damaged", e);
        }
    }

    private static void write(@Nullable Thrown thrown, DataOutputStream out) throws IOException {
        out.writeBoolean(thrown != null);
        if (thrown == null) {
            return;
        }
        out.writeShort(thrown.layers().size());
        for (Thrown.Layer layer : thrown.layers()) {
            out.writeUTF(layer.type());
            out.writeShort(layer.values().size());
            for (Map.Entry<String, byte[]> field : layer.values().entrySet()) {
                out.writeUTF(field.getKey());
                out.writeInt(field.getValue().length);
                out.write(field.getValue());
            }
            out.writeUTF(layer.problem());
        }
        writeText(thrown.message(), out);
        writeText(thrown.innerMessage(), out);
        write(thrown.cause(), out);
    }

    private static @Nullable Thrown readThrown(DataInputStream in) throws IOException {
        if (!in.readBoolean()) {
            return null;
        }
        List<Thrown.Layer> layers = new ArrayList<>();
        for (int left = in.readShort(); left > 0; left--) {
            layers.add(new Thrown.Layer(in.readUTF(), readFields(in), in.readUTF()));
        }
        return new Thrown(layers, readText(in), readText(in), readThrown(in));
    }

    private static Map<String, byte[]> readFields(DataInputStream in) throws IOException {
        Map<String, byte[]> fields = new HashMap<>();
        for (int left = in.readShort(); left > 0; left--) {
            fields.put(in.readUTF(), in.readNBytes(in.readInt()));
        }
        return fields;
    }

    private static void writeText(@Nullable String text, DataOutputStream out) throws IOException {
        out.writeBoolean(text != null);
        if (text != null) {
            out.writeUTF(text);
        }
    }

    private static @Nullable String readText(DataInputStream in) throws IOException {
        return in.readBoolean() ? in.readUTF() : null;
    }
}
