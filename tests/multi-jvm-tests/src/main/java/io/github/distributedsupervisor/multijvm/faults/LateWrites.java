package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Writes to a resource outside the cluster, so that one write is always under way when the process is paused. After the
 * pause it arrives late. The cluster cannot prevent that; only the resource can refuse the write. One thread writes for
 * all running children in turn. For each, it waits 20 ms and then writes the incarnation that it read before. The
 * children never wait for this thread.
 */
final class LateWrites {

    private static final long ON_THE_WAY_MILLIS = 20;

    private final Map<String, Long> running = new ConcurrentHashMap<>();
    private final Queue<Map.Entry<String, Long>> fresh = new ConcurrentLinkedQueue<>();

    /** Called when an instance starts. Its first write goes before all others. */
    void begin(String name, long incarnation) {
        running.put(name, incarnation);
        fresh.add(Map.entry(name, incarnation));
    }

    void end(String name, long incarnation) {
        running.remove(name, incarnation);
    }

    /** Writes until the ledger closes the connection. */
    void run(LedgerClient ledger) throws IOException, InterruptedException {
        ArrayDeque<Map.Entry<String, Long>> due = new ArrayDeque<>();
        while (true) {
            for (Map.Entry<String, Long> first = fresh.poll(); first != null; first = fresh.poll()) {
                ledger.write(first.getKey(), first.getValue());
            }
            if (due.isEmpty()) {
                due.addAll(running.entrySet());
            }
            Map.Entry<String, Long> write = due.poll();
            Thread.sleep(ON_THE_WAY_MILLIS);
            if (write != null) {
                ledger.write(write.getKey(), write.getValue());
            }
        }
    }
}
