package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Threads;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

/** Causes errors that should never happen, so that tests can check whether they are found. */
public final class Faults {

    private Faults() {}

    /** Stops a child without changing its record. */
    public static void lose(DistributedSupervisor supervisor, String child) {
        ChildHost host = part(supervisor, "host");
        Threads threads = part(supervisor, "threads");
        threads.control().execute(() -> host.stops().stopReplaced(Objects.requireNonNull(host.find(child))));
    }

    /** Stops a node from comparing its children with the records, until the returned action runs. */
    public static Runnable keepFromReconciling(DistributedSupervisor supervisor) {
        Object loop = fieldOf(fieldOf(part(supervisor, "node"), "node"), "loop");
        CountDownLatch end = new CountDownLatch(1);
        ((Executor) fieldOf(loop, "thread")).execute(() -> awaitEnd(end));
        return end::countDown;
    }

    private static void awaitEnd(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Object fieldOf(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** Starts a second instance of a child that runs on another node. */
    public static void duplicate(DistributedSupervisor from, DistributedSupervisor supervisor, String child) {
        ChildRecord record = recordOf(from, child);
        begin(supervisor, record, record.spec());
    }

    /** Starts a child without a record. It has the same type as an existing child of the node. */
    public static void orphan(DistributedSupervisor supervisor, String child, String name) {
        ChildRecord record = recordOf(supervisor, child);
        StoredSpec spec = record.spec();
        StoredSpec unknown = new StoredSpec(spec.type(), name, spec.arguments(), spec.restart(), spec.shutdown());
        begin(supervisor, record, unknown);
    }

    private static ChildRecord recordOf(DistributedSupervisor supervisor, String child) {
        ChildHost host = part(supervisor, "host");
        return Objects.requireNonNull(host.find(child)).record();
    }

    /** Starts a child from an outdated record, so that it cannot change the stored one. */
    private static void begin(DistributedSupervisor supervisor, ChildRecord r, StoredSpec spec) {
        ChildHost host = part(supervisor, "host");
        Threads threads = part(supervisor, "threads");
        ChildRecord outdated = new ChildRecord(
                spec,
                r.revision() - 1,
                UUID.randomUUID(),
                r.phase(),
                r.host(),
                r.target(),
                r.incarnation(),
                r.startId(),
                r.established(),
                r.state(),
                r.history(),
                r.changedAt(),
                false);
        threads.control().execute(() -> host.begin(outdated, StartReason.FAILOVER, reply -> {}));
    }

    @SuppressWarnings("unchecked")
    private static <T> T part(DistributedSupervisor supervisor, String name) {
        try {
            Object all = fieldOf(supervisor, "parts");
            Method part = all.getClass().getDeclaredMethod(name);
            part.setAccessible(true);
            return (T) part.invoke(all);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
