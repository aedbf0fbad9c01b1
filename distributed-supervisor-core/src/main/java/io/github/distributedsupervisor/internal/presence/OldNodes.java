package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Asks the nodes of 0.7.0 for their running workers, because they send no updates. Otherwise a watch would report such a worker
 * as absent during a rolling update. On the thread of the {@link Tracker}.
 */
public final class OldNodes {

    private static final long PAUSE_MILLIS = 1_000;

    private final Listings listings;
    private final NameTable table;
    private final Executor thread;
    private final Time time;
    private final Consumer<String> found;

    /** The names that each member has in the table. */
    private final Map<String, Set<String>> listed = new HashMap<>();

    /** What waits for the next answers; those that are on their way may be too old for it. */
    private List<Runnable> waiting = new ArrayList<>();

    private boolean asking;
    private long answeredMillis;

    /** The question that such a node understands. */
    public interface Listings {

        Listings NONE = new Listings() {
            @Override
            public Map<String, String> oldNodes() {
                return Map.of();
            }

            @Override
            public CompletableFuture<List<Worker>> workersOn(String member) {
                return CompletableFuture.completedFuture(List.of());
            }
        };

        /** The names of the nodes that send no updates, by the ids of their members. */
        Map<String, String> oldNodes();

        /** Fails within a short time if the node does not answer. */
        CompletableFuture<List<Worker>> workersOn(String member);
    }

    /** A running worker. Its incarnation serves as its stamp, which is less than those of the newer nodes. */
    public record Worker(String name, String type, long incarnation) {}

    /** @param found hears the name of each new worker */
    OldNodes(Listings listings, NameTable table, Executor thread, Time time, Consumer<String> found) {
        this.listings = listings;
        this.table = table;
        this.thread = thread;
        this.time = time;
        this.found = found;
    }

    /** Runs an action when the table has their present workers, unless they are silent. At once if there is no such node. */
    void afterAsking(Runnable then) {
        if (listings.oldNodes().isEmpty()) {
            then.run();
        } else {
            waiting.add(then);
            ask();
        }
    }

    /** @param wanted whether this node has watches */
    void tick(boolean wanted) {
        if (!wanted && listed.isEmpty()) {
            return;
        }
        Set<String> present = wanted || asking ? listings.oldNodes().keySet() : Set.of();
        for (String member : List.copyOf(listed.keySet())) {
            if (!present.contains(member)) {
                Objects.requireNonNull(listed.remove(member))
                        .forEach(name -> table.set(name, member, null, Reason.NODE_LOST));
            }
        }
        if (!present.isEmpty() && time.millis() - answeredMillis >= PAUSE_MILLIS) {
            ask();
        }
    }

    private void ask() {
        if (asking) {
            return;
        }
        asking = true;
        List<Runnable> served = waiting;
        waiting = new ArrayList<>();
        CompletableFuture<?>[] answers = listings.oldNodes().entrySet().stream()
                .map(node -> listings.workersOn(node.getKey())
                        .thenAcceptAsync(workers -> take(node.getKey(), node.getValue(), workers), thread))
                .toArray(CompletableFuture<?>[]::new);
        var unused = CompletableFuture.allOf(answers)
                .whenCompleteAsync(
                        (all, silence) -> {
                            asking = false;
                            answeredMillis = time.millis();
                            served.forEach(Runnable::run);
                            if (!waiting.isEmpty()) {
                                ask();
                            }
                        },
                        thread);
    }

    private void take(String member, String nodeName, List<Worker> workers) {
        Claim.Source source = new Claim.Source(member, member, nodeName);
        Set<String> now = workers.stream().map(Worker::name).collect(Collectors.toSet());
        Set<String> before = Objects.requireNonNullElse(listed.put(member, now), Set.of());
        before.stream().filter(name -> !now.contains(name)).forEach(name -> table.set(name, member, null, null));
        for (Worker worker : workers) {
            table.set(worker.name(), member, new Claim(worker.incarnation(), source, worker.type(), null), null);
            if (!before.contains(worker.name())) {
                found.accept(worker.name());
            }
        }
    }
}
