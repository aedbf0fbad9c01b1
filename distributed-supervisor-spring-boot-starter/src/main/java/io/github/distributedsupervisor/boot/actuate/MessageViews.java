package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.internal.bridge.NoMessages;
import io.github.distributedsupervisor.operations.EventKey;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.FailedPage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.TypeBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Durable messages as the endpoint, the console and the health details show them. */
final class MessageViews {

    private static final int LISTED = 100;

    private MessageViews() {}

    /**
     * @param failed one page, with dead letters at the top
     * @param next the cursor of the next page; null on the last
     */
    record Backlog(
            long due,
            long retrying,
            long delayed,
            long deadLetters,
            long refused,
            long oldestDueMillis,
            List<OfType> types,
            List<Failed> failed,
            @Nullable String next) {}

    record OfType(
            String type,
            boolean paused,
            long due,
            long retrying,
            long delayed,
            long deadLetters,
            long refused,
            long oldestDueMillis) {

        static OfType of(TypeBacklog type, Map<String, Long> retrying) {
            MessageBacklog numbers = type.backlog();
            return new OfType(
                    type.type(),
                    type.paused(),
                    numbers.due(),
                    retrying.getOrDefault(type.type(), 0L),
                    numbers.delayed(),
                    numbers.deadLetters(),
                    numbers.refused(),
                    numbers.oldestDue().toMillis());
        }
    }

    /**
     * A failed message.
     *
     * @param id as text, because JavaScript rounds large numbers
     * @param heldBack how many later events of its key wait for it, up to 1,000
     */
    record Failed(
            String id,
            String receiver,
            String method,
            String arguments,
            FailedMessage.Status status,
            int attempts,
            String cause,
            String dueSince,
            @Nullable String nextAttempt,
            long heldBack) {}

    /** The messages of one receiver. */
    record Inbox(long due, long delayed, long deadLetters, long refused, long oldestDueMillis, List<Failed> failed) {}

    static Inbox inboxOf(DistributedSupervisor supervisor, String receiver) {
        MessageOperations messages = operationsOf(supervisor);
        MessageBacklog numbers = messages.backlogOf(receiver);
        return new Inbox(
                numbers.due(),
                numbers.delayed(),
                numbers.deadLetters(),
                numbers.refused(),
                numbers.oldestDue().toMillis(),
                viewsOf(messages, new FailedPage(messages.failedOf(receiver), null)));
    }

    /** Also for a mock in the tests of an application. */
    static MessageOperations operationsOf(DistributedSupervisor supervisor) {
        return Objects.requireNonNullElse(supervisor.operations().messages(), NoMessages.INSTANCE);
    }

    /**
     * Returns the key that the parameters of a request name; null if they name none.
     *
     * @throws IllegalArgumentException if one is missing that another needs
     */
    static @Nullable EventKey keyOf(@Nullable String type, @Nullable String key, @Nullable String tenant) {
        if (key == null && tenant == null) {
            return null;
        }
        if (key == null || type == null) {
            throw new IllegalArgumentException(
                    key == null ? "'tenant' needs a 'key'" : "'key' needs the name of its listener in 'type'");
        }
        return new EventKey(type, key, tenant);
    }

    /** The type, the key and the cursor select the failed messages. */
    static Backlog backlogOf(
            DistributedSupervisor supervisor, @Nullable String type, @Nullable EventKey key, @Nullable String after) {
        MessageOperations messages = operationsOf(supervisor);
        Map<String, Long> retrying = messages.retryingByType();
        List<OfType> types = messages.backlogByType().stream()
                .map(each -> OfType.of(each, retrying))
                .toList();
        FailedPage page = key == null ? messages.failed(type, after, LISTED) : messages.failedOf(key, after, LISTED);
        return new Backlog(
                types.stream().mapToLong(OfType::due).sum(),
                types.stream().mapToLong(OfType::retrying).sum(),
                types.stream().mapToLong(OfType::delayed).sum(),
                types.stream().mapToLong(OfType::deadLetters).sum(),
                types.stream().mapToLong(OfType::refused).sum(),
                types.stream().mapToLong(OfType::oldestDueMillis).max().orElse(0),
                types,
                viewsOf(messages, page),
                page.next());
    }

    private static List<Failed> viewsOf(MessageOperations messages, FailedPage page) {
        Map<Long, Instant> nextAttempts = messages.nextAttempts(page);
        Map<Long, Long> heldBack = messages.heldBack(page);
        return page.messages().stream()
                .map(each -> viewOf(each, nextAttempts.get(each.id()), heldBack.getOrDefault(each.id(), 0L)))
                .toList();
    }

    /** The result tells whether there is such a type. */
    static BooleanSupplier actionOnType(DistributedSupervisor supervisor, String type, String action) {
        MessageOperations messages = operationsOf(supervisor);
        Consumer<String> change = switch (action) {
            case "pause" -> messages::pause;
            case "resume" -> messages::resume;
            case "repeat" -> messages::repeatAll;
            case "discard" -> messages::discardAll;
            default -> throw new IllegalArgumentException("'action' is to be pause, resume, repeat or discard");
        };
        return () -> {
            boolean known = messages.backlogByType().stream()
                    .anyMatch(each -> each.type().equals(type));
            if (known) {
                change.accept(type);
            }
            return known;
        };
    }

    /** The result tells whether the key had a failed event. */
    static BooleanSupplier actionOnKey(DistributedSupervisor supervisor, EventKey key, String action) {
        MessageOperations messages = operationsOf(supervisor);
        return switch (action) {
            case "repeat" -> () -> messages.repeatAll(key) > 0;
            case "discard" -> () -> messages.discardAll(key) > 0;
            default -> throw new IllegalArgumentException("with a 'key', 'action' is to be repeat or discard");
        };
    }

    private static Failed viewOf(FailedMessage message, @Nullable Instant nextAttempt, long heldBack) {
        return new Failed(
                Long.toString(message.id()),
                message.receiver(),
                message.method(),
                message.arguments(),
                message.status(),
                message.attempts(),
                message.cause(),
                message.dueSince().toString(),
                nextAttempt == null ? null : nextAttempt.toString(),
                heldBack);
    }

    /** Has no names and no causes, like the other details. */
    static Map<String, Object> detailsOf(MessageBacklog backlog) {
        return new TreeMap<>(Map.of(
                "due",
                backlog.due(),
                "delayed",
                backlog.delayed(),
                "dead-letters",
                backlog.deadLetters(),
                "refused",
                backlog.refused(),
                "oldest-due",
                backlog.oldestDue()));
    }
}
