package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Keeps outdated records out of the decisions of this node. Compares the map with the rows whenever {@link MapTrust}
 * asks for it.
 */
final class RecordCheck {

    private static final Logger LOG = LogText.logger(RecordCheck.class);

    private static final int MOST_FAILURES = 3;

    private final NodeContext context;
    private final GroupGuard guard;
    private final Runnable onDone;
    private final AtomicBoolean underWay = new AtomicBoolean();

    private long checks;
    /** Only the task that is under way uses it. */
    private int failures;

    /** @param onDone runs after each successful comparison , on any thread */
    RecordCheck(NodeContext context, GroupGuard guard, Runnable onDone) {
        this.context = context;
        this.guard = guard;
        this.onDone = onDone;
    }

    /** @param atRest false while this node joins another cluster */
    void check(boolean atRest) {
        if (!atRest || underWay.get()) {
            return;
        }
        boolean seldom = ++checks % LeaseKeeper.ROUNDS_PER_LEASE == 0; // the long wait may be for no child at all
        if (guard.shortWaitMillis() > 0 || (seldom && guard.longWaitMillis() > 0)) {
            guard.setup.records().lookForReleased();
        }
        Consumer<Set<String>> compared =
                guard.trust.beginComparison(context.directory().members());
        if (compared != null) {
            begin(compared);
        }
    }

    private void begin(Consumer<Set<String>> compared) {
        underWay.set(true);
        try {
            context.threads().store().execute(() -> {
                boolean done = compare(compared);
                underWay.set(false);
                if (done) {
                    onDone.run();
                }
            });
        } catch (RejectedExecutionException e) {
            underWay.set(false);
            LOG.debug("no thread for the store is free; the next turn tries again", e);
        }
    }

    private boolean compare(Consumer<Set<String>> compared) {
        try {
            int copied = guard.setup.records().compare(ownPartitionsFirst());
            if (copied > 0) {
                LOG.info("{} records of children restored from the store", copied);
            }
            failures = 0;
            guard.trust.comparisonEnded(null);
            compared.accept(context.directory().members());
            return true;
        } catch (RuntimeException e) {
            // a single failure of the map only means that another member was lost
            if (e instanceof RecordStoreException || ++failures >= MOST_FAILURES) {
                guard.trust.comparisonEnded(LogText.explain(e));
            }
            LOG.debug("cannot compare the records with the store", e);
        } catch (Throwable e) { // an error too, because the next turn must try again
            FatalError.survived(LOG, "checking the records of the map", e);
        }
        return false;
    }

    /** Nodes that compare at the same time then mostly load different records. */
    private List<Object> ownPartitionsFirst() {
        PartitionTable partitions = context.directory().partitions();
        String self = context.directory().self();
        Set<Object> keys = new LinkedHashSet<>(partitions.keysWhere((partition, owner) -> self.equals(owner)));
        keys.addAll(partitions.keysWhere((partition, owner) -> true));
        return List.copyOf(keys);
    }
}
