package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;

/**
 * Finds the children that are to sleep. If sleeping children take no memory, those that have been idle longest also make room
 * before their time, so that a burst of calls or reminders does not fill the heap. Control thread only, except where noted.
 */
final class IdleChildren {

    private static final Logger LOG = LogText.logger(IdleChildren.class);

    private static final long LEAST_CHILD_BYTES = 4_000;

    /** Lets the call arrive that has woken a child. */
    private static final long LEAST_IDLE_MILLIS = 500;

    /** For a large child that has had its call. */
    private static final long LEAST_IDLE_MILLIS_AFTER_USE = 50;

    /** A child that cannot sleep this long after its start counts as busy. */
    private static final long BUSY_MILLIS = 1_000;

    /** The same for an idle one, which has usually woken a few seconds ahead of a run. */
    private static final long BUSY_MILLIS_IF_IDLE = 10_000;

    private final Collection<HostedChild> maySleep;
    private final RecordSaves records;
    private final DueRuns runs;
    private final ChildMemory memory;
    private boolean told;
    private volatile long room = Long.MAX_VALUE;

    private record Idle(HostedChild child, long millis) {}

    /**
     * What a look has found.
     *
     * @param largeBytes the memory of all large children, including the sleepy ones
     * @param busyBytes the part of it that is not freed soon
     */
    record Found(List<HostedChild> sleepy, long largeBytes, long busyBytes) {}

    IdleChildren(Collection<HostedChild> maySleep, RecordSaves records, DueRuns runs, ChildMemory memory) {
        this.maySleep = maySleep;
        this.runs = runs;
        this.records = records;
        this.memory = memory;
    }

    /** Whether twice as many children are awake as may stay. Any thread. */
    boolean isCrowded() {
        return maySleep.size() > room;
    }

    /** The memory of a large child that frees it when it sleeps; 0 for any other child. */
    long largeBytes(ChildRecord record) {
        return record.bytes() > ChildMemory.SMALL_BYTES && record.spec().passivateMillis() > 0 ? bytesOf(record) : 0;
    }

    private long bytesOf(ChildRecord record) {
        return bytesOf(record.bytes());
    }

    /** The memory of a child with a record of this size. */
    long bytesOf(int recordBytes) {
        return ChildMemory.withWaste(records.freedBySleep(recordBytes), recordBytes);
    }

    /** @param wanted the memory of the large children that wait for room */
    Found find(long now, long wanted) {
        boolean canSleep = records.whyNothingStarts() == null;
        List<HostedChild> sleepy = new ArrayList<>();
        List<Idle> early = new ArrayList<>();
        long large = 0;
        long busy = 0;
        long staying = 0;
        long largeStaying = 0;
        for (HostedChild child : maySleep) {
            ChildRecord record = child.record();
            long idleMillis = now - child.touchedMillis;
            long ifLarge = largeBytes(record);
            large += ifLarge;
            if (canSleep && idleMillis >= record.spec().passivateMillis() && isIdle(child) && !runs.keepsAwake(child)) {
                sleepy.add(child);
            } else if (!child.leaving() && bytesOf(record) > 0) {
                Idle idle = new Idle(child, idleMillis);
                early.add(idle);
                staying += bytesOf(record);
                largeStaying += ifLarge;
                busy += ifLarge > 0 && isBusy(idle, now) ? ifLarge : 0;
            }
        }
        room = 2 * memory.kept() / Math.max(LEAST_CHILD_BYTES, staying / Math.max(1, early.size()));
        if (canSleep) {
            makeRoom(staying - memory.kept(), largeStaying - memory.keptBeside(wanted), early, sleepy);
        }
        return new Found(sleepy, large, busy);
    }

    private void makeRoom(long ofAll, long ofLarge, List<Idle> candidates, List<HostedChild> sleepy) {
        if (ofAll <= 0 && ofLarge <= 0) {
            return;
        }
        if (!told) {
            told = true;
            LOG.info(
                    "{} children are awake on this node, so the idle ones sleep before their time. A larger heap keeps more of them awake",
                    candidates.size());
        }
        candidates.sort(Comparator.comparingLong(Idle::millis).reversed());
        long freed = 0;
        long freedByLarge = 0;
        for (Idle each : candidates) {
            ChildRecord record = each.child().record();
            if ((freed < ofAll || (freedByLarge < ofLarge && largeBytes(record) > 0)) && mayGo(each)) {
                sleepy.add(each.child());
                freed += bytesOf(record);
                freedByLarge += largeBytes(record);
            }
        }
    }

    private boolean isBusy(Idle idle, long now) {
        boolean works = idle.millis() < LEAST_IDLE_MILLIS || !isIdle(idle.child());
        return now - idle.child().firstStartMillis >= (works ? BUSY_MILLIS : BUSY_MILLIS_IF_IDLE) && !mayGo(idle);
    }

    private boolean mayGo(Idle idle) {
        HostedChild child = idle.child();
        boolean used = largeBytes(child.record()) > 0 && child.mailbox.wasUsed();
        return idle.millis() >= (used ? LEAST_IDLE_MILLIS_AFTER_USE : LEAST_IDLE_MILLIS)
                && isIdle(child)
                && !runs.keepsAwakeInCrowd(child);
    }

    static boolean isIdle(HostedChild child) {
        return child.is(HostedChild.Stage.RUNNING)
                && child.mailbox.size() == 0
                && !child.process().hasTimers()
                && !child.process().delaysStop()
                && !child.process().hasCrashed() // its end is on the way, and a sleep would hide it
                && !child.process().isSaving();
    }
}
