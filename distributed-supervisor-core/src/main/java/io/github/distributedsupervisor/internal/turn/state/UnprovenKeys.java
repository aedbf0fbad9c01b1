package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.records.ReceiptFinder;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request keys that a turn has taken for new without a query. A restore can bring rows that {@link UsedKeys} has not seen. So
 * either the commit of the turn demands that these keys have no rows, or the turn {@linkplain #objection asks} before it ends.
 */
public record UnprovenKeys(List<StoredReceipt.Key> keys, ReceiptFinder rows) {

    public static final UnprovenKeys NONE = new UnprovenKeys(List.of(), none -> List.of());

    /** Why the outcome of the turn must not count; null if the keys are new. Blocks. */
    public @Nullable NotCommittedException objection() {
        try {
            return rows.find(keys).stream().anyMatch(Optional::isPresent)
                    ? new NotCommittedException("the receipt of its request key has come back, as after a restore")
                    : null;
        } catch (RuntimeException e) {
            return new NotCommittedException(
                    "it cannot look for the receipt of its request key: " + LogText.explain(e), e);
        }
    }
}
