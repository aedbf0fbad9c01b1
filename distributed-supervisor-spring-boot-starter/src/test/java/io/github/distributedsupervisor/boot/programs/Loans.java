package io.github.distributedsupervisor.boot.programs;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/** Lends each of some jobs or listeners to one program at a time. */
final class Loans {

    private final Queue<String> free;
    private final Semaphore permits;

    Loans(List<String> names) {
        free = new ConcurrentLinkedQueue<>(names);
        permits = new Semaphore(names.size());
    }

    String borrow() {
        permits.acquireUninterruptibly();
        return free.remove();
    }

    void giveBack(String name) {
        free.add(name);
        permits.release();
    }
}
