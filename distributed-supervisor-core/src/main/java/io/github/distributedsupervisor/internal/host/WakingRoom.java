package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Lets large children that can sleep come to this node only as fast as others make room for them, whether they wake, fail
 * over or move. A child that waits is only a name here, because its record would take the memory that is missing.
 * Control thread only, except where noted.
 */
public final class WakingRoom {

    private static final long LOOK_MILLIS = 20;

    /** A look visits all children, so each of these many puts the next one off by a millisecond. */
    private static final int CHILDREN_PER_MILLI = 500;

    /** Longer than a caller waits by default. A claim that is still needed is asked for again. */
    private static final long LONGEST_WAIT_MILLIS = 30_000;

    private static final long CROWDED_MILLIS = 5_000;

    private final IdleChildren idle;
    private final Map<String, HostedChild> maySleep;
    private final Consumer<HostedChild> sleep;
    private final ChildMemory memory;
    private final RecordSaves records;
    private final Timer control;
    private final Time time;
    private final Map<String, Waiter> waiting = new LinkedHashMap<>();

    /** The bytes of the children that have room, and that no look has found here yet. */
    private final Map<String, Long> coming = new HashMap<>();

    /** The bytes of the large children at the last look, and of what has come or grown since. */
    private long awake;

    private long busy;

    private boolean lookIsPlanned;
    private volatile long crowdedUntil = Long.MIN_VALUE;

    private record Waiter(long bytes, long since, Consumer<Boolean> then) {}

    WakingRoom(
            IdleChildren idle,
            Map<String, HostedChild> maySleep,
            Consumer<HostedChild> sleep,
            ChildMemory memory,
            HostParts parts) {
        this.idle = idle;
        this.maySleep = maySleep;
        this.sleep = sleep;
        this.memory = memory;
        this.records = parts.records();
        this.control = parts.threads().control();
        this.time = parts.time();
    }

    /** Whether there is no room to wake many more children. Any thread. */
    public boolean isCrowded() {
        return time.millis() < crowdedUntil || idle.isCrowded();
    }

    /** Whether a child may have to wait for room. Any thread. */
    public boolean limits(ChildRecord record) {
        return idle.largeBytes(record) > 0;
    }

    /** Reserves room for a child unless it must wait. {@link #entered} must follow a reservation. */
    public boolean enter(ChildRecord record) {
        return enter(record.name(), idle.largeBytes(record));
    }

    private boolean enter(String name, long bytes) {
        if (bytes == 0 || coming.containsKey(name)) {
            return true;
        }
        boolean fits = waiting.isEmpty() && memory.next(used(), busy) != ChildMemory.Next.NONE;
        if (fits) {
            coming.put(name, bytes);
            count(bytes);
        }
        return fits;
    }

    /**
     * Lets a child wait. It keeps the place of an earlier wait of this name.
     *
     * @param then gets true when room is reserved, and false when the wait has ended without
     */
    public void await(ChildRecord record, Consumer<Boolean> then) {
        await(record.name(), idle.largeBytes(record), then);
    }

    /** Like {@link #enter(ChildRecord)} and then {@link #await(ChildRecord, Consumer)}, before the record is read. */
    public void reserve(String name, int recordBytes, Consumer<Boolean> then) {
        long bytes = idle.bytesOf(recordBytes);
        if (enter(name, bytes)) {
            then.accept(true);
        } else {
            await(name, bytes, then);
        }
    }

    private void await(String name, long bytes, Consumer<Boolean> then) {
        Waiter earlier = waiting.put(name, new Waiter(bytes, time.millis(), then));
        lookSoon();
        if (earlier != null) {
            earlier.then().accept(false);
        }
    }

    /** Whether a child waits for room, so that its row need not be read again. */
    public boolean isAwaitedBy(String name) {
        return waiting.containsKey(name);
    }

    /** Ends a reservation, because the child has started or will not. */
    public void entered(String name) {
        Long bytes = coming.remove(name);
        if (bytes != null && !maySleep.containsKey(name)) {
            awake -= bytes;
        }
    }

    /** Counts the growth of a child before the next look finds it. */
    void grown(ChildRecord before, ChildRecord after) {
        count(idle.largeBytes(after) - idle.largeBytes(before));
    }

    private void count(long bytes) {
        awake += bytes;
        if (memory.fillsUp(awake)) {
            lookSoon();
        }
    }

    private long used() {
        return awake + records.passingBytes();
    }

    private void lookSoon() {
        crowdedUntil = time.millis() + CROWDED_MILLIS;
        if (!lookIsPlanned) {
            lookIsPlanned = true;
            control.after(LOOK_MILLIS + maySleep.size() / CHILDREN_PER_MILLI, () -> {
                lookIsPlanned = false;
                look();
            });
        }
    }

    /** Puts children to sleep, and lets others have their room. */
    void look() {
        if (!waiting.isEmpty()) {
            lookSoon();
        }
        long now = time.millis();
        long wanted = waiting.values().stream().mapToLong(Waiter::bytes).sum();
        IdleChildren.Found found = idle.find(now, wanted);
        coming.keySet().removeIf(maySleep::containsKey);
        awake = found.largeBytes()
                + coming.values().stream().mapToLong(Long::longValue).sum();
        busy = found.busyBytes();
        found.sleepy().forEach(sleep);
        admit(now);
    }

    private void admit(long now) {
        List<String> names = new ArrayList<>(waiting.keySet());
        List<Runnable> answers = new ArrayList<>();
        for (int first = 0, last = names.size() - 1; first <= last; ) {
            ChildMemory.Next next = memory.next(used(), busy);
            String name = names.get(next == ChildMemory.Next.NEWEST ? last-- : first++);
            Waiter waiter = Objects.requireNonNull(waiting.get(name));
            boolean fits = next != ChildMemory.Next.NONE;
            if (fits) {
                coming.put(name, waiter.bytes());
                awake += waiter.bytes();
            }
            if (fits || now - waiter.since() >= LONGEST_WAIT_MILLIS) {
                waiting.remove(name);
                answers.add(() -> waiter.then().accept(fits));
            }
        }
        answers.forEach(Runnable::run);
    }
}
