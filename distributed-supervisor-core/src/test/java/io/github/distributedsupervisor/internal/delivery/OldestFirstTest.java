package io.github.distributedsupervisor.internal.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OldestFirstTest {

    private static final long MILLI = 1_000_000;

    /** Returns how many reads 1,000 events need that are published at this interval. */
    private static int readsFor(long interval) {
        List<StoredMessage> due = new ArrayList<>();
        EventRows rows = (EventRows) Proxy.newProxyInstance(
                EventRows.class.getClassLoader(), new Class<?>[] {EventRows.class}, (proxy, method, values) -> due);
        OldestFirst source = new OldestFirst(rows, "mail:events");
        int reads = 0;
        long notBefore = 0;
        for (int id = 0; id < 1_000; id++) {
            long now = id * interval;
            due.add(new StoredMessage(id, "mail:events", 0, new byte[0], null));
            source.hinted();
            if (now >= notBefore) {
                EventReads.Read read = source.plan(new EventReads.Need(Map.of(), 200, true, 4), now);
                read.run();
                notBefore = now + read.end(0).pause();
                due.clear();
                reads++;
            }
        }
        return reads;
    }

    @Test
    void theEventsOfOneQuickPublisherShareTheirReads() {
        assertThat(readsFor(MILLI)).isLessThan(120);
    }

    @Test
    void rareEventsAreReadAtOnce() {
        assertThat(readsFor(11 * MILLI)).isEqualTo(1_000);
    }
}
