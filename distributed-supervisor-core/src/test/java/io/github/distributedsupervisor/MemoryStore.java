package io.github.distributedsupervisor;

import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A store in memory that outlives the clusters of a test. It fails or hangs when told to. */
public final class MemoryStore implements ChildStore {

    private static final ThreadLocal<Boolean> HUNG = ThreadLocal.withInitial(() -> false);

    public final Map<String, StoredChild> children = new ConcurrentHashMap<>();
    final AtomicInteger blocked = new AtomicInteger();
    public volatile boolean failing;
    volatile boolean unreadable;
    volatile Duration saveTime = Duration.ZERO;
    /** {@code load} fails when this name is requested, alone or with others. */
    volatile @Nullable String unloadable;

    /** {@code load} hangs when this name is requested, until its thread is interrupted. */
    volatile @Nullable String locked;

    /** Only {@code save} waits for it. */
    volatile CountDownLatch gate = new CountDownLatch(0);
    /** A call made while this is true never returns, even when it becomes false again. */
    volatile boolean hanging;

    /** {@code save} fails for this name. */
    public volatile @Nullable String refused;

    public Collection<StoredChild> all() {
        return children.values();
    }

    @Override
    public Set<String> names() {
        enter();
        if (unreadable) {
            throw new IllegalStateException("cannot be read");
        }
        return Set.copyOf(children.keySet());
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        enter();
        if (unloadable != null && names.contains(unloadable)) {
            throw new IllegalStateException("bad sector");
        }
        while (locked != null && names.contains(locked) && !Thread.interrupted()) {
            LockSupport.park();
        }
        Map<String, byte[]> found = new HashMap<>();
        for (String name : names) {
            StoredChild child = children.get(name);
            if (child != null) {
                found.put(name, child.content());
            }
        }
        return found;
    }

    @Override
    public void save(StoredChild child) {
        enter();
        waitForGate();
        LockSupport.parkNanos(saveTime.toNanos());
        if (child.name().equals(refused)) {
            throw new IllegalStateException("too long for its column");
        }
        children.merge(child.name(), child, (kept, saved) -> isNewer(kept, saved) ? kept : saved);
    }

    private static boolean isNewer(StoredChild one, StoredChild other) {
        return one.incarnation() > other.incarnation()
                || (one.incarnation() == other.incarnation() && one.revision() > other.revision());
    }

    @Override
    public void forget(String name) {
        enter();
        children.computeIfPresent(name, (key, kept) -> kept.removed() ? null : kept);
    }

    private void enter() {
        while (hanging || HUNG.get()) {
            HUNG.set(true);
            LockSupport.parkNanos(TimeUnit.DAYS.toNanos(1));
            Thread.interrupted(); // a thread that waits for a dead connection ignores interrupts too
        }
        if (failing) {
            throw new IllegalStateException("disk full");
        }
    }

    private void waitForGate() {
        try {
            blocked.incrementAndGet();
            gate.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            blocked.decrementAndGet();
        }
    }
}
