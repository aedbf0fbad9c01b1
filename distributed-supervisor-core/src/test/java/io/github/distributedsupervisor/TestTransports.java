package io.github.distributedsupervisor;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.HazelcastTransport;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.concurrent.Executors;

/** Creates transports for tests that play a node themselves. */
public final class TestTransports {

    private static final Timer TIMER = new Timer(Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "timer-of-test-transports");
        thread.setDaemon(true);
        return thread;
    }));

    private TestTransports() {}

    public static HazelcastTransport of(
            HazelcastInstance member, String supervisor, MessageCodec codec, SizeLimits limits) {
        return new HazelcastTransport(member, supervisor, codec, limits, TIMER);
    }
}
