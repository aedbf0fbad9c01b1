package io.github.distributedsupervisor.internal.bridge;

import java.time.Duration;

/** Lets the test kit end the delays of durable messages. */
public interface DelayedMessages {

    /** Makes the messages due whose delays end within this time. Blocks. */
    void releaseWithin(Duration time);
}
