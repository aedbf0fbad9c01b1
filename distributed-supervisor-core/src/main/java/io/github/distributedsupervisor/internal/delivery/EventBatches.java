package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.HandledNames;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides which events of one listener may share a call of its method. It has no clock and no threads. */
final class EventBatches {

    /** So many events at most are in the calls of one listener at once, whatever its concurrency is. */
    private static final int MOST_IN_CALLS = 4_000;

    /** A larger event is handled alone, which limits the memory of a batch. */
    private static final int MOST_BYTES = 16_000;

    /** These headers differ for each request, and do not say for whom the method runs. */
    private static final Set<String> OF_REQUEST = Set.of(CallerContexts.HEADER + "mdc", HandledNames.HEADER);

    /** The most events of one call. */
    final int size;

    /** The ids of the events whose batch has failed, the oldest first. Some never come back, such as discarded ones. */
    private final Set<Long> failed = new LinkedHashSet<>();

    EventBatches(int batchSize, int concurrency) {
        this.size = Math.max(1, Math.min(batchSize, MOST_IN_CALLS / concurrency));
    }

    /**
     * Returns what the events of a batch have in common, or null for an event that is handled alone. The method runs in the
     * context of its publishers, so they must have the same tenant, user and locale.
     */
    @Nullable
    Object groupOf(StoredMessage event) {
        boolean alone = size == 1
                || event.failure() != null
                || event.content().length > MOST_BYTES
                || failed.contains(event.id());
        Map<String, String> headers = alone ? null : MessageContent.headersOf(event);
        if (headers == null) {
            return null;
        }
        Map<String, String> context = new TreeMap<>(headers);
        context.keySet().removeIf(name -> !name.startsWith(CallerContexts.HEADER) || OF_REQUEST.contains(name));
        return context;
    }

    /** Such an event gets no note in its row, and uses up no attempt, because it is probably not the cause. */
    void ended(StoredMessage event, ListenerCall.Result result) {
        if (result == ListenerCall.Result.BATCH_FAILED) {
            failed.add(event.id());
        } else if (result != ListenerCall.Result.UNCHANGED && result != ListenerCall.Result.UNFIT) {
            failed.remove(event.id());
        }
        if (failed.size() > 5 * MOST_IN_CALLS) {
            failed.remove(failed.iterator().next());
        }
    }
}
