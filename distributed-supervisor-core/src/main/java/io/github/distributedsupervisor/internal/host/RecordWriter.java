package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the records of this node's children. The changes of one child are written one after the other, and each is
 * based on the result of the previous one. Control thread only.
 */
final class RecordWriter {

    private static final Logger LOG = LoggerFactory.getLogger(RecordWriter.class);

    private final ChildHost host;
    private final RecordSaves records;
    private final ControlThread threads;

    RecordWriter(ChildHost host, RecordSaves records, ControlThread threads) {
        this.host = host;
        this.records = records;
        this.threads = threads;
    }

    /** @param otherwise runs when the change was not written */
    void change(HostedChild child, UnaryOperator<ChildRecord> update, Runnable then, Runnable otherwise) {
        child.inTurn(() -> attempt(child, child.record(), update, then, otherwise));
    }

    /** @param expected the record that was written last; null to create the record again after the grid has lost it */
    private void attempt(
            HostedChild child,
            @Nullable ChildRecord expected,
            UnaryOperator<ChildRecord> update,
            Runnable then,
            Runnable otherwise) {
        ChildRecord changed;
        try {
            changed = update.apply(child.record());
        } catch (RuntimeException e) {
            LOG.error("cannot calculate a change of the record of child '{}'; the change is skipped", child.name, e);
            otherwise.run();
            child.turnIsOver();
            return;
        }
        records.save(expected, changed)
                .whenCompleteAsync(
                        (outcome, failure) -> {
                            ChildRecord current = outcome == null ? null : outcome.current();
                            boolean refused = outcome != null && !outcome.applied();
                            if (refused
                                    && !child.gone() // else the record is that of its successor
                                    && current != null
                                    && wasMerged(child.record(), current)) {
                                continueAs(child, current);
                                attempt(child, child.record(), update, then, otherwise);
                                return;
                            }
                            if (refused && current == null && expected != null) {
                                LOG.warn("the record of child '{}' was missing and is written again", child.name);
                                attempt(child, null, update, then, otherwise);
                                return;
                            }
                            changed(child, outcome, failure, then, otherwise);
                            child.turnIsOver();
                        },
                        threads.control());
    }

    /** Writes the record of a child over an older one, or creates it when there is none. */
    void rewrite(HostedChild child, @Nullable ChildRecord older, Time time) {
        child.inTurn(() -> records.compareAndSet(older, child.record().rewrittenOver(older, time.epochMillis()))
                .whenCompleteAsync(
                        (outcome, failure) -> {
                            ChildRecord current = outcome == null ? null : outcome.current();
                            if (outcome != null && outcome.applied() && current != null) {
                                child.recorded(current, host.catalog());
                            }
                            child.turnIsOver();
                        },
                        threads.control()));
    }

    /** Continues a child under a later record if that comes from a merge, and returns whether it does. */
    boolean adopt(HostedChild child, ChildRecord later) {
        if (!wasMerged(child.record(), later)) {
            return false;
        }
        child.inTurn(() -> {
            if (wasMerged(child.record(), later)) { // an earlier change may have adopted it
                continueAs(child, later);
            }
            child.turnIsOver();
        });
        return true;
    }

    /** Gives a running instance the higher incarnation that its record got in the merge of a split cluster. */
    private void continueAs(HostedChild child, ChildRecord merged) {
        LOG.info(
                "child '{}' continues with incarnation {} after the merge of a split cluster",
                child.name,
                merged.incarnation());
        child.recorded(merged, host.catalog());
        child.process().continueAs(merged.incarnation());
    }

    /**
     * Whether the record of a running child was changed by the merge of a split cluster. Only the host and such a merge
     * write this record while the child runs.
     */
    private static boolean wasMerged(ChildRecord known, ChildRecord current) {
        return current.incarnation() > known.incarnation()
                && current.phase() == known.phase()
                && current.startId().equals(known.startId())
                && current.live()
                && known.host() != null
                && known.host().equals(current.host());
    }

    private void changed(
            HostedChild child,
            @Nullable Outcome outcome,
            @Nullable Throwable failure,
            Runnable then,
            Runnable otherwise) {
        if (outcome == null) {
            LOG.debug("the supervisor was closed before the record of '{}' was written", child.name, failure);
            otherwise.run();
        } else if (outcome.applied()) {
            ChildRecord current = outcome.current();
            if (current != null) {
                child.recorded(current, host.catalog());
                child.stored = outcome.stored();
                child.backedUp = outcome.backedUp();
            }
            then.run();
        } else {
            otherwise.run();
            if (child.supersede()) {
                LOG.warn(
                        "another node has changed the record of child '{}', so the child stops here: {}",
                        child.name,
                        outcome.current());
                host.stops().stopReplaced(child);
            }
        }
    }
}
