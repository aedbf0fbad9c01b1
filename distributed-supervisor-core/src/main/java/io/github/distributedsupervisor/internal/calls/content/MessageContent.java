package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.ValueTree;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What a durable message says. It can wait for weeks, so this is a stored format.
 *
 * @param key the same for each attempt. Unlike the id of its row, it is not used again after a restore
 * @param signature see {@link ChildMethods#signatureOf}
 * @param headers the trace and the context of the sender
 * @param arguments an encoded array
 * @param onlyFor null if it may create its receiver. Otherwise {@link #ANY_LIFE}, or the id of the start of the one child that it is for
 */
@SuppressWarnings("ArrayRecordComponent") // messages are not compared
public record MessageContent(
        UUID key,
        String signature,
        Map<String, String> headers,
        byte[] arguments,
        @Nullable UUID onlyFor) {

    /** For whichever child has the name. */
    public static final UUID ANY_LIFE = new UUID(0, 0);

    /** The signature of a hint, which tells a receiver to read its messages. No method can have it. */
    public static final String HINT = "~messages";

    /** The value of that header in a hint that may create its receiver. */
    public static final String CREATES = "creates";

    /**
     * The header that names the child which has sent a message. It comes first, so it is in the beginning of a row, and
     * earlier releases ignore it.
     */
    public static final String SENDER = "!sender";

    /** The same for an event. It is empty if no child has published the event, and missing if an earlier release has. */
    public static final String PUBLISHER = "!publisher";

    /** The header that repeats the name of a row, which loses it when it is withdrawn. */
    public static final String NAME = "~name";

    /** The header with the plain name of a receiver whose name is {@linkplain TenantNames shortened}. */
    public static final String RECEIVER = "~receiver";

    private static final Set<String> ORIGINS = Set.of(SENDER, PUBLISHER);

    private static final byte FORMAT = 10;

    /** Has {@link #onlyFor} behind the key. */
    private static final byte FOR_EXISTING = 11;

    private static final int LONGEST_TEXT = 500;

    public MessageContent(UUID key, String signature, Map<String, String> headers, byte[] arguments) {
        this(key, signature, headers, arguments, null);
    }

    /** The {@link #onlyFor} of a message, even if the rest of it cannot be read. */
    public static @Nullable UUID onlyFor(StoredMessage message) {
        ByteBuffer bytes = ByteBuffer.wrap(message.content());
        int at = 1 + 2 * Long.BYTES;
        return bytes.limit() >= at + 2 * Long.BYTES && bytes.get(0) == FOR_EXISTING
                ? new UUID(bytes.getLong(at), bytes.getLong(at + Long.BYTES))
                : null;
    }

    /** Whether a child has sent it to itself, so that it ends with that child. */
    public static boolean isToItself(StoredMessage message) {
        return !ANY_LIFE.equals(Objects.requireNonNullElse(onlyFor(message), ANY_LIFE));
    }

    /** The value of {@link #SENDER} or {@link #PUBLISHER}, for which the beginning of a row is enough. Null without that header. */
    public static @Nullable String origin(StoredMessage message, String header) {
        try {
            DataInputStream in = afterSignature(message);
            return in.readInt() > 0 && read(in).equals(header) ? read(in) : null;
        } catch (IOException damaged) {
            return null;
        }
    }

    /** The headers, for which the beginning of a row may be enough. Null when they cannot be read. */
    public static @Nullable Map<String, String> headersOf(StoredMessage message) {
        try {
            return of(message.content()).headers();
        } catch (IOException damaged) {
            return null;
        }
    }

    /** The content of a whole message with other headers. It keeps its {@link #SENDER}. */
    public static byte[] withHeaders(StoredMessage message, Map<String, String> headers) throws IOException {
        MessageContent old = of(message.content());
        Map<String, String> all = new HashMap<>(headers);
        Optional.ofNullable(origin(message, SENDER)).ifPresent(sender -> all.put(SENDER, sender));
        return new MessageContent(old.key, old.signature, all, old.arguments, old.onlyFor).toBytes();
    }

    private static DataInputStream afterSignature(StoredMessage message) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(message.content()));
        in.skipNBytes((in.readByte() == FOR_EXISTING ? 4L : 2L) * Long.BYTES);
        read(in);
        return in;
    }

    /** The {@link #key} of a message, even if the rest of it cannot be read. */
    public static String keyOf(StoredMessage message) {
        ByteBuffer bytes = ByteBuffer.wrap(Arrays.copyOf(message.content(), 1 + 2 * Long.BYTES));
        return new UUID(bytes.getLong(1), bytes.getLong(1 + Long.BYTES)).toString();
    }

    /** The bytes that the name or the value of a header has in a row. */
    public static byte[] bytesOf(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    public byte[] toBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(onlyFor == null ? FORMAT : FOR_EXISTING);
            for (UUID id : onlyFor == null ? List.of(key) : List.of(key, onlyFor)) {
                out.writeLong(id.getMostSignificantBits());
                out.writeLong(id.getLeastSignificantBits());
            }
            write(signature, out);
            out.writeInt(headers.size());
            for (Map.Entry<String, String> header : sortedHeaders().entrySet()) {
                write(header.getKey(), out);
                write(header.getValue(), out);
            }
            out.write(arguments);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private Map<String, String> sortedHeaders() {
        Map<String, String> sorted = new TreeMap<>(Comparator.comparing((String name) -> !ORIGINS.contains(name))
                .thenComparing(Comparator.naturalOrder()));
        sorted.putAll(headers);
        return sorted;
    }

    private static void write(String text, DataOutputStream out) throws IOException {
        out.write(bytesOf(text));
    }

    public static MessageContent of(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        byte format = in.readByte();
        if (format != FORMAT && format != FOR_EXISTING) {
            throw new IOException("this node cannot read messages of format " + format + "; upgrade it");
        }
        UUID key = new UUID(in.readLong(), in.readLong());
        UUID onlyFor = format == FOR_EXISTING ? new UUID(in.readLong(), in.readLong()) : null;
        String signature = read(in);
        Map<String, String> headers = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            headers.put(read(in), read(in));
        }
        headers.keySet().removeAll(ORIGINS); // they are for operators, not for the receiver
        return new MessageContent(key, signature, headers, in.readNBytes(in.available()), onlyFor);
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
        return describeBy(
                message,
                failure,
                codec,
                (method, values) ->
                        receiver == null ? List.of() : ChildMethods.of(receiver).declarationsOf(method, values));
    }

    /** The same for an event. */
    public static FailedMessage describeEvent(
            StoredMessage event, MessageFailure failure, MessageCodec codec, DurableListener listener) {
        return describeBy(event, failure, codec, (method, values) -> List.of(listener.method()));
    }

    private static FailedMessage describeBy(
            StoredMessage message,
            MessageFailure failure,
            MessageCodec codec,
            BiFunction<String, @Nullable Object[], List<Method>> declarations) {
        String method = "unknown";
        String arguments;
        try {
            MessageContent content = of(message.content());
            method = content.signature();
            @Nullable Object[] values = content.decode(codec);
            arguments = ValueTree.lineOf(ValueTree.ofArguments(values, declarations.apply(method, values), codec));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            arguments = "cannot be read here: " + FailureText.summaryOf(e);
        }
        return new FailedMessage(
                message.id(),
                EntityName.readable(message.receiver()),
                method,
                arguments.length() <= LONGEST_TEXT ? arguments : arguments.substring(0, LONGEST_TEXT) + "...",
                failure.status(),
                failure.attempts(),
                failure.cause(),
                Instant.ofEpochMilli(message.dueSince()));
    }
}
