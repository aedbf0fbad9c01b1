package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.ValueTree;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a durable message says. It can wait for weeks, so this is a stored format.
 *
 * @param key the same for each attempt. Unlike the id of its row, it is not used again after a restore
 * @param signature see {@link ChildMethods#signatureOf}
 * @param headers the trace and the context of the sender
 * @param arguments an encoded array
 */
@SuppressWarnings("ArrayRecordComponent") // messages are not compared
public record MessageContent(UUID key, String signature, Map<String, String> headers, byte[] arguments) {

    /** The signature of a hint, which tells a receiver to read its messages. No method can have it. */
    public static final String HINT = "~messages";

    /** The value of that header in a hint that may create its receiver. */
    public static final String CREATES = "creates";

    private static final byte FORMAT = 10;
    private static final int LONGEST_TEXT = 500;

    public byte[] toBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeLong(key.getMostSignificantBits());
            out.writeLong(key.getLeastSignificantBits());
            write(signature, out);
            out.writeInt(headers.size());
            for (Map.Entry<String, String> header : new TreeMap<>(headers).entrySet()) {
                write(header.getKey(), out);
                write(header.getValue(), out);
            }
            out.write(arguments);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    public static MessageContent of(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        byte format = in.readByte();
        if (format != FORMAT) {
            throw new IOException("this node cannot read messages of format " + format + "; upgrade it");
        }
        UUID key = new UUID(in.readLong(), in.readLong());
        String signature = read(in);
        Map<String, String> headers = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            headers.put(read(in), read(in));
        }
        return new MessageContent(key, signature, headers, in.readAllBytes());
    }

    private static String read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new IOException("the message is damaged");
        }
        return new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }

    /** Runs user code. */
    public @Nullable Object[] decode(MessageCodec codec) {
        return (Object[]) Objects.requireNonNull(codec.decode(arguments));
    }

    /**
     * A message as operators see it. Runs user code.
     *
     * @param receiver the class that says which parameters are sensitive; null when this node lacks it
     */
    public static FailedMessage describe(
            StoredMessage message, MessageFailure failure, MessageCodec codec, @Nullable Class<?> receiver) {
        String method = "unknown";
        String arguments;
        try {
            MessageContent content = of(message.content());
            method = content.signature();
            @Nullable Object[] values = content.decode(codec);
            List<Method> declarations =
                    receiver == null ? List.of() : ChildMethods.of(receiver).declarationsOf(method, values);
            arguments = ValueTree.lineOf(ValueTree.ofArguments(values, declarations, codec));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            arguments = "cannot be read here: " + FailureText.summaryOf(e);
        }
        return new FailedMessage(
                message.id(),
                message.receiver(),
                method,
                arguments.length() <= LONGEST_TEXT ? arguments : arguments.substring(0, LONGEST_TEXT) + "...",
                failure.status(),
                failure.attempts(),
                failure.cause(),
                Instant.ofEpochMilli(message.dueSince()));
    }
}
