package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Ends the streams of a node whose subscribers hold up others. A shared publisher may go at the pace of its slowest
 * subscriber, and no publisher says whether it does. So this makes trials: it reads the sources of the full streams a
 * little further, and sees whether a stream that was waiting in vain gets elements at that moment. On the timer.
 *
 * <p>When a subscriber has been behind for 10 s and another stream waits, a trial lets the sources of all full streams be
 * read further once. It takes all of them, because a publisher may wait for several. A source that has only ever
 * computed elements on request, and released none for another stream, is left out.
 *
 * <p>A stream that is held up gets an element within 300 ms of each trial, and none in between. After six such
 * responses in a row, with pauses of different lengths, the node ends the streams that have been behind for 30 s. If
 * some of them have got the same objects as the waiting stream, it ends only those.
 *
 * <p>A trial reads 256 elements or 256 KB, which is enough for operators that request in batches. It adds what the
 * subscriber has taken since the last trial, so that the source pauses even if the subscriber reads steadily. Because
 * that fills the buffer, a trial that has shown nothing is repeated only after a change, and reads a single element
 * once the buffer has half of its limit.
 */
final class HoldUps {

    /** So long a child or a stream of the same method must have waited to show a hold-up without a trial. */
    private static final int OBVIOUS_TICKS = 5;

    private static final int SILENT_TICKS = 3;
    /** How long a subscriber is behind before the first trial, and the least time between trials that show nothing. */
    private static final int TRIAL_TICKS = 10;

    private static final long RESPONSE_MILLIS = 300;
    /** So many responses in a row are no coincidence. Their trials take about 30 s. */
    private static final int PROOF = 6;
    /** A subscriber that has fallen behind later has missed most of these trials. */
    private static final int GUILTY_TICKS = 30;

    private static final Reply HOLDS_UP = Frames.interruption(
            Reason.TOO_SLOW, "its full buffer holds up the child or other subscribers of the same source");

    private final Streams.Nodes nodes;
    /** For each source, to how many trials in a row it has responded. */
    private final Map<Source, Integer> responses = new HashMap<>();
    /** The sources that were waited for in vain at the last tick. */
    private List<Source> silent = List.of();

    private long ticksSinceTrial = Integer.MAX_VALUE;

    HoldUps(Streams.Nodes nodes) {
        this.nodes = nodes;
    }

    synchronized void tick(List<Source> sources) {
        sources.forEach(Source::tick);
        endObviousOnes(sources);
        forgetCoincidences();
        List<Source> waiting = sources.stream()
                .filter(source -> source.isWaitedFor() && source.stream().ticksBehind() == 0)
                .toList();
        silent = waiting.stream().filter(HoldUps::isSilent).toList();
        List<Source> full = sources.stream().filter(HoldUps::mayHoldUp).toList();
        ticksSinceTrial++;
        if (!waiting.isEmpty() && isTrialDue(full)) {
            tryOut(full);
        }
    }

    private static void endObviousOnes(List<Source> sources) {
        List<Source> quiet = sources.stream()
                .filter(source -> source.quietTicks() >= OBVIOUS_TICKS)
                .toList();
        Set<Source.Origin> starving =
                quiet.stream().filter(Source::isWaitedFor).map(Source::origin).collect(Collectors.toSet());
        for (Source source : quiet) {
            boolean methodStarves = source.mayBlockTheChild()
                    && source.stream().ticksStalled() >= OBVIOUS_TICKS
                    && starving.contains(source.origin());
            if (methodStarves || source.busyTicks() >= OBVIOUS_TICKS) {
                source.stream().abort(HOLDS_UP);
            }
        }
    }

    /** A source that is held up resumes with each trial, and never without one. */
    private void forgetCoincidences() {
        boolean tried = ticksSinceTrial == 0;
        silent.stream().filter(source -> isSilent(source) == tried).forEach(responses::remove);
        responses.keySet().removeIf(source -> source.stream().hasEnded());
    }

    private static boolean isSilent(Source source) {
        return source.quietTicks() >= SILENT_TICKS;
    }

    /** Each trial fills the buffers further, so one that has shown nothing is repeated only after a change. */
    private boolean isTrialDue(List<Source> full) {
        List<Source> behind = full.stream()
                .filter(source -> source.stream().ticksBehind() >= TRIAL_TICKS)
                .filter(source -> source.ticksWithoutDemand() >= SILENT_TICKS)
                .toList();
        boolean changed = behind.stream().anyMatch(this::isUntried)
                || silent.stream().anyMatch(source -> source.quietTicks() <= ticksSinceTrial);
        return !behind.isEmpty()
                && ((changed && ticksSinceTrial >= TRIAL_TICKS)
                        || silent.stream().anyMatch(this::awaitsTrial));
    }

    /** It has fallen behind since the last trial, or its subscriber lets it advance, so that nobody falls silent. */
    private boolean isUntried(Source behind) {
        return behind.stream().ticksBehind() - TRIAL_TICKS < ticksSinceTrial || !isSilent(behind);
    }

    /** The pauses differ, so that a source with a period of its own cannot keep step. */
    private boolean awaitsTrial(Source source) {
        Integer count = responses.get(source);
        return count != null && source.quietTicks() > SILENT_TICKS + count % 3;
    }

    private static boolean mayHoldUp(Source source) {
        return source.mayBeShared() && !source.isWaitedFor() && source.stream().isFull();
    }

    /** All at once, because a publisher may wait for several of them. */
    private void tryOut(List<Source> full) {
        ticksSinceTrial = 0;
        List<Source> watched = silent;
        List<Source> suspects = full.stream()
                .filter(source -> isSilent(source) && source.stream().ticksBehind() >= GUILTY_TICKS)
                .toList();
        List<Source> likelyHeldUp = watched.stream()
                .filter(source -> responses.getOrDefault(source, 0) >= 2)
                .toList();
        if (!likelyHeldUp.isEmpty()) {
            likelyHeldUp.forEach(Source::noteElements);
            full.forEach(Source::noteElements);
        }
        full.forEach(source -> source.stream().readFurther(!likelyHeldUp.isEmpty()));
        nodes.later(RESPONSE_MILLIS, () -> judge(watched, suspects));
    }

    private synchronized void judge(List<Source> watched, List<Source> suspects) {
        List<Source> responding =
                watched.stream().filter(source -> !isSilent(source)).toList();
        responding.forEach(source -> responses.merge(source, 1, Integer::sum));
        List<Source> heldUp = responding.stream()
                .filter(source -> responses.getOrDefault(source, 0) >= PROOF)
                .toList();
        if (!heldUp.isEmpty() && !suspects.isEmpty()) {
            heldUp.forEach(Source::hasProvedToWait);
            culprits(heldUp, suspects).forEach(source -> source.stream().abort(HOLDS_UP));
            heldUp.forEach(source -> responses.put(source, PROOF / 2)); // in case that another one holds it up, too
        }
    }

    /** Those that have got the same objects as a source that is held up. If operators hide that, it can be any. */
    private static List<Source> culprits(List<Source> heldUp, List<Source> suspects) {
        Set<Integer> elements =
                heldUp.stream().flatMapToInt(Source::notedElements).boxed().collect(Collectors.toSet());
        List<Source> sharing = suspects.stream()
                .filter(source -> source.notedElements().anyMatch(elements::contains))
                .toList();
        return sharing.isEmpty() ? suspects : sharing;
    }
}
