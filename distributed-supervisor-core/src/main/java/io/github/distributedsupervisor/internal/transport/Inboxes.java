package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.support.Time;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/**
 * The inboxes of a member. An outbox with open messages sends a batch at least twice a second, so the inbox of a silent
 * one is dropped with its replies. Any thread.
 */
public final class Inboxes {

    /** Longer than Hazelcast keeps a silent member by default. */
    static final long SILENT_MILLIS = 120_000;

    /** An outbox that was heard within this time will probably fetch its replies. */
    private static final long LATELY_MILLIS = 2_000;

    private final ConcurrentMap<Long, Heard> inboxes = new ConcurrentHashMap<>();
    private final AtomicBoolean watching = new AtomicBoolean();
    private final Time time;
    private final BiConsumer<Long, Runnable> later;

    private record Heard(Inbox inbox, long atMillis) {}

    /** @param later runs an action after so many milliseconds */
    public Inboxes(Time time, BiConsumer<Long, Runnable> later) {
        this.time = time;
        this.later = later;
    }

    /** The inbox for a batch that has just arrived from this outbox. */
    public Inbox of(long outbox) {
        long now = time.millis();
        Heard heard = inboxes.compute(outbox, (id, old) -> new Heard(old == null ? new Inbox() : old.inbox(), now));
        watch();
        return heard.inbox();
    }

    /** Whether replies are about to be fetched. They would be lost if this member ended now. */
    public boolean haveRepliesToFetch() {
        long since = time.millis() - LATELY_MILLIS;
        return inboxes.values().stream()
                .anyMatch(heard -> heard.atMillis() > since && heard.inbox().hasReplies());
    }

    public boolean isEmpty() {
        return inboxes.isEmpty();
    }

    private void watch() {
        if (!watching.get() && !isEmpty() && watching.compareAndSet(false, true)) {
            later.accept(SILENT_MILLIS / 4, this::dropSilent);
        }
    }

    private void dropSilent() {
        long since = time.millis() - SILENT_MILLIS;
        watching.set(false);
        watch();
        inboxes.forEach((id, heard) -> {
            if (heard.atMillis() <= since && inboxes.remove(id, heard)) {
                heard.inbox().close();
            }
        });
    }
}
