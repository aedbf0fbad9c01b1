package io.github.distributedsupervisor.multijvm.ledgers;

import io.github.distributedsupervisor.multijvm.ledgers.Note.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** The steady work of one node: a thread for each way of sending, which serves the tenants in turn. */
public final class LedgerLoad {

    public static final List<String> TENANTS = List.of("acme", "globex", "initech");

    private final LedgerWork work;
    private final String node;
    private final List<Thread> threads = new ArrayList<>();

    private volatile long pauseMillis;
    private volatile boolean ended;

    public LedgerLoad(LedgerWork work, String node) {
        this.work = work;
        this.node = node;
    }

    /** Starts the threads, or changes the pause after each of their steps. */
    public void run(long pause) {
        pauseMillis = pause;
        if (!threads.isEmpty()) {
            return;
        }
        for (Kind kind : List.of(Kind.CALL, Kind.ONCE, Kind.KEYED, Kind.CAST, Kind.MESSAGE, Kind.EVENT)) {
            repeat(step -> {
                int burst = kind == Kind.CAST || kind == Kind.MESSAGE || kind == Kind.EVENT ? 2 : 1;
                for (int each = 0; each < burst; each++) {
                    send(kind, step * burst + each, step, "busy");
                }
            });
        }
        repeat(step -> work.retry(1, step % 2 == 0 ? 10 : Integer.MAX_VALUE));
        repeat(this::create);
    }

    /** A call or a message creates a ledger, which gets the other at once. */
    private void create(long step) {
        String id = "new-" + node + "-" + step;
        send(step % 2 == 0 ? Kind.ONCE : Kind.MESSAGE, step, step, id);
        send(step % 2 == 0 ? Kind.MESSAGE : Kind.ONCE, step, step, id);
    }

    private void send(Kind kind, long number, long step, String id) {
        String tenant = TENANTS.get((int) (step % TENANTS.size()));
        work.send(Note.of(kind, node, number, tenant, tenant + "/" + id));
    }

    private void repeat(LongConsumer action) {
        Thread thread = new Thread(
                () -> {
                    try {
                        for (long step = 0; !ended; step++) {
                            action.accept(step);
                            Thread.sleep(pauseMillis);
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "load-" + threads.size());
        threads.add(thread);
        thread.start();
    }

    /** Waits for the last steps. Returns how many threads had died before. */
    public long end() throws InterruptedException {
        long died = threads.stream().filter(thread -> !thread.isAlive()).count();
        ended = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return died;
    }
}
