package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.host.ChildEvents;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.RecordClaims;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Saves which children may have killed their nodes, and puts poison children into quarantine.
 *
 * @param nameOf returns the name of a lost node for its id
 */
public record PoisonRecords(RecordClaims records, ChildEvents events, UnaryOperator<String> nameOf, Time time) {

    private static final Logger LOG = LogText.logger(PoisonRecords.class);
    /** The type of failures that are due to the loss of a node. */
    static final String NODE_LOST = "node lost";

    /**
     * Saves that a child may have killed its node.
     *
     * @param then runs after the attempt, also when it failed
     */
    void suspect(ChildRecord record, long ranMillis, Runnable then) {
        ChildRecord suspected = suspected(record, ranMillis);
        LOG.info(
                "child '{}' may have killed its node and starts on another one: {}",
                record.name(),
                deathOf(record, ranMillis));
        records.compareAndSet(record, suspected, Condition.hostIsGone(record))
                .whenCompleteAsync((outcome, unknown) -> then.run(), Runnable::run);
    }

    /** The record that counts the death of its host. */
    ChildRecord suspected(ChildRecord record, long ranMillis) {
        return record.suspected(ranMillis, failure(record, deathOf(record, ranMillis)), time.epochMillis());
    }

    private String deathOf(ChildRecord record, long ranMillis) {
        String when = ranMillis == 0
                ? "while this child was starting on it"
                : ranMillis + " ms after this child had started on it";
        return nodeOf(record) + " died " + when;
    }

    void quarantine(ChildRecord record) {
        int deaths = record.history().suspicion().deaths();
        ChildFailure failure = failure(
                record,
                deaths + " nodes died while this child was starting on them, or soon after. The last one was "
                        + nodeOf(record) + ". No other child was on all of these nodes");
        ChildRecord quarantined = record.quarantined(record.history().failed(failure), time.epochMillis());
        records.compareAndSet(record, quarantined, Condition.hostIsGone(record))
                .whenCompleteAsync(
                        (outcome, unknown) -> {
                            if (outcome != null && outcome.applied()) {
                                LOG.error("child '{}' is quarantined: {}", quarantined.name(), failure.message());
                                events.quarantined(quarantined);
                            }
                        },
                        Runnable::run);
    }

    private String nodeOf(ChildRecord record) {
        @Nullable String host = record.host();
        return "node '" + (host == null ? "" : nameOf.apply(host)) + "'";
    }

    private ChildFailure failure(ChildRecord record, String message) {
        return new ChildFailure(Instant.ofEpochMilli(time.epochMillis()), record.incarnation(), NODE_LOST, message, "");
    }
}
