package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Consumption;
import io.github.distributedsupervisor.EntityName;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What a runner shares with all instances of one child. No rollback takes it back. */
final class Script {

    /** By the {@linkplain #key key} of the child, or the name of the job. */
    static final Map<String, Script> RUNNING = new ConcurrentHashMap<>();

    final String id;

    /** The last one that the tenant of this script has caused. */
    volatile @Nullable Jam jam;

    /** The step that is being carried out. */
    volatile Cue cue;

    /** The name of the node of the last instance. */
    volatile String node = "";

    /** Whether the last instance has gone to sleep or was terminated. */
    volatile boolean rests;

    final AtomicBoolean terminated = new AtomicBoolean();

    private boolean maySleep;
    private Consumption keepsAwake = () -> {};

    /** A step, and what its code has done so far. */
    static final class Cue {
        final Step step;
        final AtomicInteger openTransactions = new AtomicInteger();
        final AtomicInteger attempts = new AtomicInteger();

        /** Holds back the future of the child until the runner has made all calls of the step. */
        final CompletableFuture<Boolean> called = new CompletableFuture<>();

        /** How often the code has reached its lasting ending. */
        final AtomicInteger troubles = new AtomicInteger();

        /** Ends a lasting ending. */
        final CountDownLatch relief = new CountDownLatch(1);

        volatile boolean interrupted;
        volatile boolean sendRefused;

        Cue(Step step) {
            this.step = step;
        }

        boolean keepsFailing() {
            return step.ending() == Step.Ending.KEEPS_FAILING && relief.getCount() > 0;
        }

        void watchTransaction() {
            openTransactions.incrementAndGet();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    openTransactions.decrementAndGet();
                }
            });
        }
    }

    Script(Step first) {
        this(UUID.randomUUID().toString(), first);
    }

    Script(String id, Step first) {
        this.id = id;
        cue = new Cue(first);
    }

    /** Code that runs for the wrong tenant gets the wrong script. */
    static String key(String id) {
        return Tenants.current() == null ? id : Tenants.current() + "/" + id;
    }

    /** The name that the tables have for a child of the current tenant. */
    static String stored(String child) {
        String tenant = Tenants.current();
        return tenant == null ? child : EntityName.ofTenant(tenant, child);
    }

    /** Programs share a few receivers, which saves a start for each. */
    String receiver() {
        return Integer.toString(Math.floorMod(id.hashCode(), 16));
    }

    /** A child that waits for a future does not sleep, so the program decides when it does, and not the speed of the machine. */
    synchronized void keepAwake(ChildContext context) {
        keepsAwake.cancel();
        if (!maySleep) {
            keepsAwake = context.consume(new CompletableFuture<String>(), result -> {}, failure -> {});
        }
    }

    synchronized void allowSleep() {
        maySleep = true;
        keepsAwake.cancel();
    }

    synchronized void forbidSleep() {
        maySleep = false;
    }
}
