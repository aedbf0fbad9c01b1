package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.Threads;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The children that wait for their move to a better node. When one child has arrived, this class finds the next move.
 * It reads single records for that, because a pass reads all of them. Control thread only.
 */
final class WaitingMoves {

    private static final Logger LOG = LoggerFactory.getLogger(WaitingMoves.class);
    private static final long ARRIVAL_CHECK_MILLIS = 10;
    private static final int ARRIVAL_CHECKS = 50;

    private final Function<String, CompletableFuture<@Nullable ChildRecord>> records;
    private final Threads threads;
    private Iterator<String> names = Collections.emptyIterator();
    private Function<ChildRecord, List<Action>> decision = record -> List.of();

    WaitingMoves(Function<String, CompletableFuture<@Nullable ChildRecord>> records, Threads threads) {
        this.records = records;
        this.threads = threads;
    }

    /**
     * Replaces the waiting children with those of a new pass.
     *
     * @param newDecision decides again about a child when its turn has come
     */
    void replace(List<String> newNames, Function<ChildRecord, List<Action>> newDecision) {
        names = newNames.iterator();
        decision = newDecision;
    }

    boolean any() {
        return names.hasNext();
    }

    /**
     * Continues with the next move when a child that was handed off runs again. Continues with null when no child
     * waits, or when this takes more than half a second. Then the next pass decides.
     */
    void after(String moved, Consumer<Action.@Nullable RequestRelease> then) {
        awaitArrival(moved, ARRIVAL_CHECKS, then);
    }

    private void awaitArrival(String moved, int checks, Consumer<Action.@Nullable RequestRelease> then) {
        if (!any() || checks == 0) {
            then.accept(null);
            return;
        }
        threads.after(
                ARRIVAL_CHECK_MILLIS,
                () -> read(moved, then, record -> {
                    if (record.phase() == Phase.RELEASED || record.phase() == Phase.STARTING) {
                        awaitArrival(moved, checks - 1, then);
                    } else {
                        next(then);
                    }
                }));
    }

    private void next(Consumer<Action.@Nullable RequestRelease> then) {
        if (!any()) {
            then.accept(null);
            return;
        }
        read(
                names.next(),
                then,
                record -> decision.apply(record).stream()
                        .filter(Action.RequestRelease.class::isInstance)
                        .map(Action.RequestRelease.class::cast)
                        .findAny()
                        .ifPresentOrElse(then::accept, () -> next(then)));
    }

    private void read(String name, Consumer<Action.@Nullable RequestRelease> otherwise, Consumer<ChildRecord> then) {
        records.apply(name)
                .thenAcceptAsync(
                        record -> {
                            if (record == null) {
                                otherwise.accept(null);
                            } else {
                                then.accept(record);
                            }
                        },
                        threads.control())
                .exceptionallyAsync(
                        failure -> {
                            LOG.debug("no next move after the read of '{}'; the next pass decides", name, failure);
                            otherwise.accept(null);
                            return null;
                        },
                        threads.control());
    }
}
