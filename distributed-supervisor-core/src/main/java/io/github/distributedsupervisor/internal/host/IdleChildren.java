package io.github.distributedsupervisor.internal.host;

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
public final class IdleChildren {

    private static final Logger LOG = LogText.logger(IdleChildren.class);

    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 3;

    private static final long LEAST_CHILD_BYTES = 4_000;
    private static final long LEAST_IDLE_MILLIS = 500;

    private final Collection<HostedChild> maySleep;
    private final RecordSaves records;
    private final DueRuns runs;
    private boolean told;
    private volatile long room = Long.MAX_VALUE;

    private record Idle(HostedChild child, long millis) {}

    IdleChildren(Collection<HostedChild> maySleep, RecordSaves records, DueRuns runs) {
        this.maySleep = maySleep;
        this.runs = runs;
        this.records = records;
    }

    /** Whether there is no room to wake many more children. Any thread. */
    public boolean isCrowded() {
        return maySleep.size() > room;
    }

    List<HostedChild> find(long now) {
        List<HostedChild> sleepy = new ArrayList<>();
        if (records.whyNothingStarts() != null) {
            return sleepy;
        }
        List<Idle> early = new ArrayList<>();
        long bytes = 0;
        for (HostedChild child : maySleep) {
            long idleMillis = now - child.touchedMillis;
            if (idleMillis >= child.record().spec().passivateMillis() && isIdle(child) && !runs.keepsAwake(child)) {
                sleepy.add(child);
            } else if (!child.leaving() && records.freedBySleep(child.record()) > 0) {
                bytes += records.freedBySleep(child.record());
                early.add(new Idle(child, idleMillis));
            }
        }
        room = MOST_BYTES / Math.max(LEAST_CHILD_BYTES, bytes / Math.max(1, early.size()));
        makeRoom(bytes - MOST_BYTES / 2, early, sleepy);
        return sleepy;
    }

    private void makeRoom(long bytes, List<Idle> candidates, List<HostedChild> sleepy) {
        if (bytes <= 0) {
            return;
        }
        if (!told) {
            told = true;
            LOG.info(
                    "{} children are awake on this node, so the idle ones sleep before their time. A larger heap keeps more of them awake",
                    candidates.size());
        }
        candidates.sort(Comparator.comparingLong(Idle::millis).reversed());
        long missing = bytes;
        for (Idle each : candidates) {
            if (missing > 0
                    && each.millis() >= LEAST_IDLE_MILLIS
                    && isIdle(each.child())
                    && !runs.keepsAwakeInCrowd(each.child())) {
                sleepy.add(each.child());
                missing -= records.freedBySleep(each.child().record());
            }
        }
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
