package io.github.distributedsupervisor.benchmarks;

import static io.github.distributedsupervisor.benchmarks.WorkNode.Kind.DB_SCHEDULER;
import static io.github.distributedsupervisor.benchmarks.WorkNode.Kind.NAMASTACK;
import static io.github.distributedsupervisor.benchmarks.WorkNode.Kind.SERVICE;

import java.util.List;

/** The rows of {@link WorkBenchmark}. {@link WorkNode} has the load of each. */
enum Work {
    CALL("a transactional call, one caller", SERVICE, 0, 1, 1.4),
    CALLS("a transactional call, 16 callers", SERVICE, 0, 1, 1.2),
    CALLS_OF_ONE("a transactional call, 16 callers of one entity", SERVICE, 0, 0.9, 1.4),
    LARGE_CALL("a transactional call, one caller, 20 KB", SERVICE, 0, 0.9, 1.4),
    LARGE_CALLS("a transactional call, 16 callers, 20 KB", SERVICE, 0, 0.9, 1.4),
    KEYED_CALL("a keyed call beside 2,000 receipts", SERVICE, 0, 0.9, 1.2),
    KEYED_CALL_BESIDE_MANY("a keyed call beside 200,000 receipts", SERVICE, 0, 0.9, 1.2),
    BOOKING_BY_MESSAGE("an order and its booking, by a message", DB_SCHEDULER, 1_600, 1, 1),
    BOOKING("an order and its booking, by a listener", DB_SCHEDULER, 1_600, 1, 1),
    MAILS("an order and its mail, 16 publishers", DB_SCHEDULER, 3_200, 2, 1.3, 1.15),
    MAIL("an order and its mail, one publisher", DB_SCHEDULER, 400, 2, 1.3, 1.3),
    BACKLOG_OF_ONE("a backlog of messages to one entity", NAMASTACK, 500, 5, 5),
    LARGE_BACKLOG_OF_ONE("a backlog of messages to one entity, 20 KB", NAMASTACK, 500, 5, 5),
    BATCHES("a backlog of bookings, in batches", DB_SCHEDULER, 5_000, 4, 2),
    MANY_AT_ONCE("2,000 events in one transaction", DB_SCHEDULER, 2_000, 1, 1),
    ORDERED_MAILS("an order and its ordered mail, 100 keys", NAMASTACK, 1_600, 2, 2),
    ORDERED_MAILS_OF_MANY("an order and its ordered mail, 100,000 keys", NAMASTACK, 1_600, 2, 2);

    static final List<Work> ALL = List.of(values());

    final String title;
    final WorkNode.Kind peer;

    /** The tasks of one round. It is 0 for calls, whose rounds have a fixed duration. */
    final int tasks;

    private final double directTarget;
    private final double distantTarget;

    /** With either database; 0 if the other two hold in the cold mode too. */
    private final double coldTarget;

    Work(String title, WorkNode.Kind peer, int tasks, double directTarget, double distantTarget) {
        this(title, peer, tasks, directTarget, distantTarget, 0);
    }

    Work(String title, WorkNode.Kind peer, int tasks, double directTarget, double distantTarget, double coldTarget) {
        this.coldTarget = coldTarget;
        this.title = title;
        this.peer = peer;
        this.tasks = tasks;
        this.directTarget = directTarget;
        this.distantTarget = distantTarget;
    }

    double target(boolean distant, boolean cold) {
        return cold && coldTarget > 0 ? coldTarget : distant ? distantTarget : directTarget;
    }
}
