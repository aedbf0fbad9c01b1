package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The children that are on this node, by name. They come and go on the control thread; any thread may read them. */
final class HostedChildren {

    final ChildCatalog catalog;
    /** The children that go to sleep when they are idle. */
    final Map<String, HostedChild> maySleep = new ConcurrentHashMap<>();

    private final Map<String, HostedChild> children = new ConcurrentHashMap<>();
    private final PastInstances pastInstances = new PastInstances();

    HostedChildren(ChildCatalog catalog) {
        this.catalog = catalog;
    }

    @Nullable
    HostedChild find(String name) {
        return children.get(name);
    }

    /** The child of a process; null when it has restarted or left since. */
    @Nullable
    HostedChild of(RunningChild process) {
        HostedChild child = children.get(process.name());
        return child != null && child.isCurrent(process) ? child : null;
    }

    /** Follows the changes, and is no copy. */
    Collection<HostedChild> view() {
        return children.values();
    }

    /** The children at this moment. */
    List<HostedChild> all() {
        return List.copyOf(children.values());
    }

    /** Adds a child unless its record is refused, and returns whether it did. Atomic with {@link #renounce}. */
    boolean add(HostedChild child, Predicate<ChildRecord> refused) {
        synchronized (pastInstances) {
            boolean mayBegin = !refused.test(child.record());
            if (mayBegin) {
                children.put(child.name, child);
            }
            return mayBegin;
        }
    }

    /** See {@link ChildHost#renounce}. Any thread. */
    boolean renounce(ChildRecord record) {
        synchronized (pastInstances) {
            if (children.containsKey(record.name())) {
                return false;
            }
            pastInstances.add(record);
            return true;
        }
    }

    /** Whether this instance or a later one has left this node, or was renounced. */
    boolean had(ChildRecord record) {
        return pastInstances.contains(record);
    }

    /** Lets a new child have the incarnation of one that has left no row. */
    void neverRan(ChildRecord record) {
        pastInstances.remove(record);
    }

    /** Notes whether its current spec lets a child sleep. */
    void noteSleep(HostedChild child) {
        if (child.record().spec().passivateMillis() > 0 && !child.gone()) {
            maySleep.put(child.name, child);
        } else {
            maySleep.remove(child.name, child);
        }
    }

    void remove(HostedChild child) {
        if (children.remove(child.name, child)) {
            maySleep.remove(child.name);
            pastInstances.add(child.record());
            catalog.left(child.record());
        }
    }
}
