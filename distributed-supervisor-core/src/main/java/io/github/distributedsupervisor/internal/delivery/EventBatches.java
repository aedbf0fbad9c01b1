package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.UserHeader;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.HandledNames;
import io.github.distributedsupervisor.internal.calls.content.MdcHeader;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which events of one listener may share a call of its method. It has no clock and no threads.
 *
 * <p>A batch that asks for a retry has usually met a busy provider, and stays together. But one bad event may be the cause. So if
 * it asks again, one event is tried alone at once, as a <i>scout</i>. Only if that succeeds, the others are split into smaller
 * batches. An outage therefore splits nothing, however long it lasts.
 */
final class EventBatches {

    /** So many events at most are in the calls of one listener at once, whatever its concurrency is. */
    private static final int MOST_IN_CALLS = 4_000;

    /** A larger event is handled alone, which limits the memory of a batch. */
    private static final int MOST_BYTES = 16_000;

    /** These headers differ for each request, so events share a call although they differ. */
    private static final Set<String> OF_REQUEST = Set.of(MdcHeader.NAME, HandledNames.HEADER);

    /** Stands for the scout of a batch that has none. */
    private static final long NOBODY = -1;

    /** Into so many parts a batch is split. More would make a wrong suspicion dearer, and fewer would take more delays. */
    private static final int PARTS = 4;

    /** The most events of one call. */
    final int size;

    private final MdcHeader mdc;

    /** The ids of the events whose batch has failed. */
    private final Set<Long> alone = new LinkedHashSet<>();

    /** By the id of a scout, the ids of its batch. */
    private final Map<Long, List<Long>> scouts = new LinkedHashMap<>();

    /** By id, the most events in a call with an event whose batch was split. */
    private final Map<Long, Integer> limits = new LinkedHashMap<>();

    /**
     * What the events of a batch have in common.
     *
     * @param context the method runs in the context of its publishers, so they must have the same tenant, user and locale
     * @param tenants the entries of their MDC that may name a tenant
     * @param most how many may share the call
     */
    record Group(Map<String, String> context, Map<String, String> tenants, boolean wasPutOff, int most) {}

    EventBatches(int batchSize, int concurrency, MdcHeader mdc) {
        this.mdc = mdc;
        this.size = Math.max(1, Math.min(batchSize, MOST_IN_CALLS / concurrency));
    }

    /** Returns null for an event that is handled alone. */
    @Nullable
    Group groupOf(StoredMessage event) {
        MessageFailure failure = event.failure();
        boolean isAlone = size == 1
                || (failure != null && !RetryRules.mayShareCall(failure))
                || event.content().length > MOST_BYTES
                || alone.contains(event.id());
        Map<String, String> headers = isAlone ? null : MessageContent.headersOf(event);
        if (headers == null) {
            return null;
        }
        Map<String, String> context = new TreeMap<>(headers);
        context.keySet().removeIf(name -> !name.startsWith(CallerContexts.HEADER) || OF_REQUEST.contains(name));
        try {
            new UserHeader(mdc.codec()).removeTimes(context);
            return new Group(context, mdc.tenantsIn(headers), failure != null, limits.getOrDefault(event.id(), size));
        } catch (RuntimeException | LinkageError e) {
            return null; // its tenant or its user is unknown
        }
    }

    /** Whether an event follows its failed batch. Its row does not say so. */
    boolean isRetriedAlone(long id) {
        return alone.contains(id);
    }

    /**
     * Returns the id of the event that is tried alone if this batch is put off, which needs an earlier delay. A bad event has
     * probably failed most often, and so has an earlier scout.
     */
    static long scoutOf(List<StoredMessage> batch) {
        StoredMessage scout =
                Collections.min(batch, Comparator.comparingInt(event -> RetryRules.failedAttempts(event.failure())));
        return scout.failure() == null ? NOBODY : scout.id();
    }

    /** An event of a failed batch gets no note in its row, and uses up no attempt, because it is probably not the cause. */
    void ended(List<StoredMessage> call, ListenerCall.Result result) {
        List<Long> ids = call.stream().map(StoredMessage::id).toList();
        switch (result) {
            case BATCH_FAILED -> alone.addAll(ids);
            case BATCH_PUT_OFF -> sendScout(scoutOf(call), ids);
            case FINISHED, DELETED -> ids.forEach(this::succeeded);
            case SKIPPED, NO_LONGER_DUE, DUE_AGAIN -> ids.forEach(this::tried);
            case UNCHANGED, UNFIT -> {}
        }
        forgetOldest(alone, 5 * MOST_IN_CALLS);
        forgetOldest(limits.keySet(), 5 * MOST_IN_CALLS);
        forgetOldest(scouts.keySet(), 5 * MOST_IN_CALLS / size);
    }

    private void sendScout(long scout, List<Long> batch) {
        if (scout != NOBODY) {
            scouts.put(scout, batch);
        }
    }

    private void succeeded(long id) {
        List<Long> batch = scouts.getOrDefault(id, List.of());
        batch.forEach(each -> limits.merge(each, (batch.size() + PARTS - 2) / PARTS, Math::min));
        limits.remove(id);
        tried(id);
    }

    private void tried(long id) {
        alone.remove(id);
        scouts.remove(id);
    }

    /** Some events never come back, such as discarded ones. */
    private static void forgetOldest(Set<Long> ids, int most) {
        while (ids.size() > most) {
            ids.remove(ids.iterator().next());
        }
    }
}
