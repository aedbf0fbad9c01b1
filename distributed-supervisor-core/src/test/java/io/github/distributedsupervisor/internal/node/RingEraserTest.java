package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.RingbufferConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.ringbuffer.Ringbuffer;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A full ring is rewritten without the events of a purged child, and keeps those that arrive meanwhile. */
@Tag("slow")
class RingEraserTest {

    private static final int CAPACITY = 2_500;

    private static byte[] event(String child, long incarnation) {
        return EventFormat.toBytes(new HistoryEvent(
                Instant.EPOCH, HistoryEvent.Kind.STARTED, child, incarnation, "a", null, null, null, null));
    }

    @Test
    void erasesOneChildFromAFullRing() {
        Config config = new Config()
                .setClusterName(UUID.randomUUID().toString())
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .addRingBufferConfig(new RingbufferConfig("events").setCapacity(CAPACITY));
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        try {
            Ringbuffer<Object> buffer = member.getRingbuffer("events");
            AtomicInteger others = new AtomicInteger();
            // another node writes an event between any two steps of the eraser
            EventRing ring = new EventRing(
                    buffer,
                    CAPACITY,
                    new Timer(thread),
                    step -> thread.execute(() -> {
                        buffer.add(event("meanwhile", others.incrementAndGet()));
                        step.run();
                    }));
            EventRing plain = new EventRing(buffer, CAPACITY, new Timer(thread), thread);
            plain.append(IntStream.range(0, 2 * CAPACITY)
                            .mapToObj(i -> event(i % 10 == 0 ? "ann" : "bob", i))
                            .toList())
                    .join();

            new RingEraser(ring, new Timer(thread))
                    .erase(PurgeMark.of("ann", 2 * CAPACITY))
                    .join();

            assertThat(plain.read().join()).noneMatch(event -> "ann".equals(event.child()));
            await().untilAsserted(() -> {
                List<byte[]> items = plain.items().join();
                assertThat(items).noneMatch(item -> new String(item, StandardCharsets.ISO_8859_1).contains("ann"));
                List<HistoryEvent> events =
                        PurgeMark.visibleEvents(items).stream().distinct().toList();
                assertThat(events)
                        .filteredOn(event -> "meanwhile".equals(event.child()))
                        .hasSize(others.get());
                assertThat(events)
                        .filteredOn(event -> "bob".equals(event.child()))
                        .hasSizeGreaterThan(CAPACITY * 85 / 100);
            });
        } finally {
            thread.shutdownNow();
            member.getLifecycleService().terminate();
        }
    }
}
