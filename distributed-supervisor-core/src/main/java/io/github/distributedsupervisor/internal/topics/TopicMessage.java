package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.internal.calls.content.Immutability;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One message, which all its subscribers on a node share, or the mark of a gap in the place of messages. Any thread. */
final class TopicMessage {

    /** The objects that hold a message while it waits, in bytes. */
    private static final int WRAPPING = 96;

    private static final byte[] NOTHING = {};

    /** Identifies the topic, with its tenant. */
    final String key;

    final byte[] bytes;

    /** Null for a message. */
    final @Nullable Gap gap;

    /** Null unless a child of this node has published it. Set before it is sent. */
    @Nullable
    PublishingInstance publisher;

    /** Null until it is decoded, and for a value that a subscriber could change. */
    private volatile @Nullable Object shared;

    TopicMessage(String key, byte[] bytes) {
        this.key = key;
        this.bytes = bytes;
        this.gap = null;
    }

    TopicMessage(String key, Gap gap) {
        this.key = key;
        this.bytes = NOTHING;
        this.gap = gap;
    }

    void leavesForNode() {
        if (publisher != null) {
            publisher.messageLeaves();
        }
    }

    /** It has arrived on one node, or was dropped. */
    void endedForNode() {
        if (publisher != null) {
            publisher.messageEnded();
        }
    }

    /** Estimates its memory, together with its decoded value. */
    long size() {
        return WRAPPING + key.length() + 2L * bytes.length;
    }

    /** Spares the subscribers the decoding, if they can all have this object. */
    void shareIfImmutable(Object value) {
        if (Immutability.isImmutable(value)) {
            shared = value;
        }
    }

    /** The value for one subscriber. Runs user code. */
    Object value(MessageCodec codec) {
        Object value = shared;
        if (value == null) {
            value = Objects.requireNonNull(codec.decode(bytes));
            shareIfImmutable(value);
        }
        return value;
    }
}
