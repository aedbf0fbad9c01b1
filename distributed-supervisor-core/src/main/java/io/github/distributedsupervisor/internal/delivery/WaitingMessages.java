package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.support.Batches;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Portions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/** Looks after the durable messages of a transactional child that expires, ends or fails over. Any thread. */
public final class WaitingMessages {

    private static final Logger LOG = LogText.logger(WaitingMessages.class);
    private static final int ASKED_AT_ONCE = 500;
    private static final int MOST_ENDED = 10_000;

    private final MessageParts parts;
    private final MessageDispatcher dispatcher;
    private final Batches<String, Boolean> due;
    private final Batches<String, Boolean> dueOrDelayed;
    private final LimitedWarnings warnings;
    private final Map<UUID, String> ended = new ConcurrentHashMap<>();

    WaitingMessages(MessageParts parts, MessageDispatcher dispatcher) {
        this.parts = parts;
        this.dispatcher = dispatcher;
        this.due = lookups(parts, false);
        this.dueOrDelayed = lookups(parts, true);
        this.warnings = new LimitedWarnings(LOG, parts.context().time(), 1, Duration.ofMinutes(1));
    }

    private static Batches<String, Boolean> lookups(MessageParts parts, boolean alsoDelayed) {
        return new Batches<>(
                parts.context().threads().timer(),
                name -> Batches.FULL / ASKED_AT_ONCE,
                names -> CompletableFuture.completedFuture(names)
                        .thenApplyAsync(
                                asked -> asked.stream()
                                        .map(parts.table().withMessages(asked, alsoDelayed)::contains)
                                        .toList(),
                                parts.blocking()));
    }

    /** Whether a message still needs the state of this child. */
    public CompletableFuture<Boolean> keep(String name) {
        return dueOrDelayed.add(name);
    }

    /** Only its new host knows that its next message may have killed the last one, and a sleep would lose that knowledge. */
    public void failedOver(String name) {
        var unused = due.add(name)
                .thenAcceptAsync(
                        any -> {
                            if (any) {
                                dispatcher.hurry(name);
                            }
                        },
                        Runnable::run);
    }

    /**
     * Writes the tombstone of a child. Its failed message is set aside before, so that whoever completes the end after a kill does
     * that too. What it has sent to itself is deleted afterwards, which may fail, because no other child accepts such a message.
     */
    public CompletableFuture<Outcome> end(ChildRecord child, Supplier<CompletableFuture<Outcome>> tombstone) {
        return setAside(child)
                .thenComposeAsync(ready -> tombstone.get(), Runnable::run)
                .thenApplyAsync(
                        outcome -> {
                            if (outcome.applied() && ended.size() < MOST_ENDED) {
                                ended.put(child.startId(), child.name());
                            }
                            return outcome;
                        },
                        Runnable::run);
    }

    /** Called by each sweep. Blocks. */
    void deleteOfEnded() {
        for (List<UUID> some : Portions.split(List.copyOf(ended.keySet()), ASKED_AT_ONCE)) {
            Map<UUID, String> names =
                    some.stream().collect(Collectors.toMap(id -> id, id -> Objects.requireNonNull(ended.remove(id))));
            if (parts.table().hasAny()) {
                parts.table().deleteOwn(names);
            }
        }
    }

    private CompletableFuture<?> setAside(ChildRecord child) {
        return due.add(child.name())
                .thenAcceptAsync(
                        any -> {
                            if (any) {
                                parts.table().failedOf(child.name()).forEach(message -> setAside(message, child));
                            }
                        },
                        parts.blocking())
                .exceptionallyAsync(
                        failure -> {
                            warnings.warn("child '" + child.name()
                                    + "' ends, but a failed message to it may hold back those to the next child with its name: "
                                    + LogText.explain(failure));
                            return null;
                        },
                        Runnable::run);
    }

    private void setAside(StoredMessage message, ChildRecord child) {
        RetryRules rules = RetryRules.of(message, parts.table(), parts.context().time());
        if (MessageContent.isToItself(message)) {
            parts.table().fail(message, rules.receiverEnded(), child.incarnation());
        } else if (!rules.outlivesItsReceiver()) {
            parts.fail(message, rules.receiverEnded(), child.incarnation());
        }
    }
}
