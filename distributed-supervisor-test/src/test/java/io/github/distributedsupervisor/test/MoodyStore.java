package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** A store that is slow, fails or hangs, as its mood says. */
final class MoodyStore implements ChildStore {

    private final Map<String, StoredChild> children;
    private final Object lock = new Object();
    private Mood mood = Mood.WELL;
    private volatile boolean holdsSave;
    private volatile CompletableFuture<?> savesWaitFor = CompletableFuture.completedFuture(null);

    MoodyStore() {
        this.children = new ConcurrentHashMap<>();
    }

    /** A store with the same children, but its own mood. */
    MoodyStore(MoodyStore other) {
        this.children = other.children;
    }

    enum Mood {
        WELL,
        SLOW,
        REFUSING,
        HANGING;

        static Mood any(Random random) {
            return values()[random.nextInt(values().length)];
        }
    }

    void mood(Mood newMood) {
        synchronized (lock) {
            mood = newMood;
            lock.notifyAll();
        }
    }

    /** Holds back only saves. If reads hung too, the store would count as away after two seconds. */
    void holdSavesUntil(CompletableFuture<?> end) {
        savesWaitFor = end;
    }

    boolean holdsSave() {
        return holdsSave;
    }

    private void enter() {
        synchronized (lock) {
            if (mood == Mood.REFUSING) {
                throw new IllegalStateException("out of order");
            }
            try {
                if (mood == Mood.SLOW) {
                    lock.wait(300);
                }
                while (mood == Mood.HANGING) {

                    lock.wait();
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException("interrupted", e);
            }
        }
    }

    @Override
    public Set<String> names() {
        enter();
        return Set.copyOf(children.keySet());
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        enter();
        Map<String, byte[]> found = new HashMap<>();
        names.forEach(name -> {
            StoredChild child = children.get(name);
            if (child != null) {
                found.put(name, child.content());
            }
        });
        return found;
    }

    @Override
    public void save(StoredChild child) {
        enter();
        if (!savesWaitFor.isDone()) {
            holdsSave = true;
            savesWaitFor.join();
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
}
