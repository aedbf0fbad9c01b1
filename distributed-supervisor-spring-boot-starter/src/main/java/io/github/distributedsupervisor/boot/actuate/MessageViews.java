package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Durable messages as the endpoint, the console and the health details show them. */
final class MessageViews {

    private static final int LISTED = 100;

    private MessageViews() {}

    /** @param failed the first ones, with dead letters at the top */
    record Backlog(long due, long delayed, long deadLetters, long refused, long oldestDueMillis, List<Failed> failed) {}

    /** @param id as text, because JavaScript rounds large numbers */
    record Failed(
            String id,
            String receiver,
            String method,
            String arguments,
            FailedMessage.Status status,
            int attempts,
            String cause,
            String dueSince) {}

    /** Also for a mock in the tests of an application. */
    static MessageOperations operationsOf(DistributedSupervisor supervisor) {
        return Objects.requireNonNullElse(supervisor.operations().messages(), MessageOperations.NONE);
    }

    static Backlog backlogOf(DistributedSupervisor supervisor) {
        MessageOperations messages = operationsOf(supervisor);
        MessageBacklog numbers = messages.backlog();
        return new Backlog(
                numbers.due(),
                numbers.delayed(),
                numbers.deadLetters(),
                numbers.refused(),
                numbers.oldestDue().toMillis(),
                numbers.equals(MessageBacklog.NONE)
                        ? List.of()
                        : messages.failed(LISTED).stream()
                                .map(MessageViews::viewOf)
                                .toList());
    }

    private static Failed viewOf(FailedMessage message) {
        return new Failed(
                Long.toString(message.id()),
                message.receiver(),
                message.method(),
                message.arguments(),
                message.status(),
                message.attempts(),
                message.cause(),
                message.dueSince().toString());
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
