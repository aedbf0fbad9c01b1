package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.operations.OpenStreams;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The answers to a {@link Signal}. The first byte of a frame says what follows. A source fails as a call does. */
@SuppressWarnings("ByteBufferBackingArray") // each buffer is allocated or wrapped here
final class Frames {

    private static final byte ELEMENTS = 0;
    private static final byte COMPLETION = 1;
    private static final byte INTERRUPTION = 2;

    /** The stream is alive, but has nothing to say. */
    static final Reply NOTHING = elements(List.of());

    static final Reply COMPLETE = answer(ByteBuffer.allocate(1).put(COMPLETION));

    private Frames() {}

    private static Reply answer(ByteBuffer content) {
        return new Reply.Answer(Payload.ofBytes(content.array()));
    }

    /** What follows the first byte. Null for any other reply. */
    private static @Nullable ByteBuffer contentOf(@Nullable Reply reply, byte type) {
        if (!(reply instanceof Reply.Answer answer)) {
            return null;
        }
        ByteBuffer content = ByteBuffer.wrap(answer.payload().encodedBytes());
        return content.hasRemaining() && content.get() == type ? content : null;
    }

    static Reply elements(List<byte[]> elements) {
        int size = 1;
        for (byte[] element : elements) {
            size += Integer.BYTES + element.length;
        }
        ByteBuffer content = ByteBuffer.allocate(size).put(ELEMENTS);
        elements.forEach(element -> content.putInt(element.length).put(element));
        return answer(content);
    }

    /** Null when the reply ends the stream. */
    static @Nullable ByteBuffer elementsOf(Reply reply) {
        return contentOf(reply, ELEMENTS);
    }

    static byte[] nextElement(ByteBuffer elements) {
        int length = elements.getInt();
        int start = elements.position();
        elements.position(start + length);
        return Arrays.copyOfRange(elements.array(), start, start + length);
    }

    static boolean isCompletion(Reply reply) {
        return contentOf(reply, COMPLETION) != null;
    }

    static Reply interruption(Reason reason, String why) {
        byte[] text = (reason.name() + " " + why).getBytes(StandardCharsets.UTF_8);
        return answer(ByteBuffer.allocate(1 + text.length).put(INTERRUPTION).put(text));
    }

    static boolean isInterruption(@Nullable Reply reply) {
        return contentOf(reply, INTERRUPTION) != null;
    }

    /** @param stream names the child and its node */
    static StreamEndedException exceptionOf(Reply interruption, String stream) {
        String[] parts = StandardCharsets.UTF_8
                .decode(Objects.requireNonNull(contentOf(interruption, INTERRUPTION)))
                .toString()
                .split(" ", 2);
        Reason reason = Stream.of(Reason.values())
                .filter(each -> each.name().equals(parts[0]))
                .findFirst()
                .orElse(Reason.UNREACHABLE);
        return exception(reason, stream, parts[1], null);
    }

    static StreamEndedException exception(Reason reason, String stream, String why, @Nullable Throwable cause) {
        String advice = switch (reason) {
            case TERMINATED -> "Do not subscribe again";
            case CLOSED -> "Subscribe again on another node";
            case OVERLOADED -> "Subscribe again later";
            default -> "Subscribe again";
        };
        return new StreamEndedException(reason, stream + " has ended: " + why + ". " + advice, cause);
    }

    static Reply stopped(StopReason reason) {
        return switch (reason) {
            case HANDOFF -> interruption(Reason.MOVED, "the child is being moved or restarted");
            case NODE_STOPPING -> interruption(Reason.MOVED, "that node shuts down");
            case CRASHED -> interruption(Reason.CRASHED, "the child has crashed");
            case TERMINATED -> interruption(Reason.TERMINATED, "the child was terminated");
            case FENCED, SUPERSEDED -> interruption(Reason.LEASE_LOST, "that node may no longer run the child");
            case NORMAL, PASSIVATED -> interruption(Reason.STOPPED, "the child has stopped");
        };
    }

    static Reply numbers(OpenStreams open) {
        return answer(ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
                .putInt(open.served())
                .putInt(open.read())
                .putLong(open.bufferedBytes()));
    }

    static OpenStreams numbersOf(Reply.Answer answer) {
        ByteBuffer content = ByteBuffer.wrap(answer.payload().encodedBytes());
        return new OpenStreams(content.getInt(), content.getInt(), content.getLong());
    }
}
