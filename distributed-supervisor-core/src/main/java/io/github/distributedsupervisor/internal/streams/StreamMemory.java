package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.internal.support.SharedSpace;

/**
 * The memory for the elements that wait on a node. It is part of the memory for messages, and at most half of it, so
 * that streams never keep calls out. A stream may hold as much as is still free, so the largest buffers fail first.
 */
final class StreamMemory {

    private static final int LARGEST_FRAME = 32 * 1024;

    private final SharedSpace ofStreams;
    private final SharedSpace.Part ofMessages;

    StreamMemory(SharedSpace messages) {
        this.ofStreams = new SharedSpace(messages.limit() / 2);
        this.ofMessages = messages.part();
    }

    long used() {
        return ofStreams.used();
    }

    /** Whether sources that can wait should no longer be read ahead. */
    boolean isScarce() {
        return ofStreams.used() > ofStreams.limit() / 2;
    }

    /** Whether sources may be read much further ahead than usual. */
    boolean isPlentiful() {
        return ofStreams.used() < ofStreams.limit() / 4;
    }

    /** The size of a frame, such that all subscribers can get one at the same moment. */
    int frameBytes(int subscribers) {
        long free = ofStreams.limit() * 3 / 4 - ofStreams.used();
        return (int) Math.max(1, Math.min(LARGEST_FRAME, free / 4 / Math.max(1, subscribers)));
    }

    /** The memory of one stream, which guards it. */
    final class Account {

        private final SharedSpace.Part part = ofStreams.part();
        private long held;

        boolean reserve(long bytes) {
            boolean fits = part.reserve(bytes);
            if (fits) {
                ofMessages.add(bytes);
                held += bytes;
            }
            return fits;
        }

        void release(long bytes) {
            part.release(bytes);
            ofMessages.release(bytes);
            held -= bytes;
        }

        long held() {
            return held;
        }
    }
}
