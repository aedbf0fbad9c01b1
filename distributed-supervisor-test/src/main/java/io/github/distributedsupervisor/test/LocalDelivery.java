package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.delivery.MessageParts;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.FailureReports;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.test.internal.transactions.MessageRows;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Hints the receivers of durable messages when a test asks for it. Used by one thread at a time. */
record LocalDelivery(LocalChildren children, ChildTypes types, MessageRows rows, FailureReports reports) {

    private static final int MOST_ROUNDS = 100_000;

    /** A listener pauses between its steps, and a child before its restart. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    private static final int MOST_PAUSES = 110;

    /** What a node does with the messages of a child that ends. */
    void ended(ChildRecord child) {
        table().deleteOwn(Map.of(child.startId(), child.name()));
        for (StoredMessage message : table().failedOf(child.name())) {
            RetryRules rules = rulesOf(message);
            if (!rules.outlivesItsReceiver()) {
                fail(message, rules.receiverEnded(), child.incarnation());
            }
        }
    }

    /** Whether there is no child and no message that depends on the time. */
    boolean isEmpty() {
        return children.isEmpty() && rows.isEmpty();
    }

    void advance(Duration duration) {
        children.startDeclared();
        long end = now() + duration.toMillis();
        deliver();
        while (now() < end) {
            long next = LongStream.concat(children.deadlines(), LongStream.of(rows.nextTimeAfter(now())))
                    .filter(time -> time > now())
                    .reduce(end, Math::min);
            children.pass(Duration.ofMillis(next - now()));
            deliver();
            children.world.agenda().toSweep(now()).forEach(ProbedLife::sweep);
        }
    }

    /** Returns the receivers that have not taken a message which is due. */
    List<String> deliver() {
        return deliver(receiver -> true);
    }

    /** The same for some receivers. */
    List<String> deliver(Predicate<String> which) {
        int pauses = 0;
        for (int round = 0; round < MOST_ROUNDS; round++) {
            List<String> receivers = dueReceivers().stream().filter(which).toList();
            if (receivers.isEmpty() || pauses > MOST_PAUSES) {
                return receivers;
            }
            long before = rows.changes();
            children.pass(pauses > 0 ? PAUSE : Duration.ZERO);
            receivers.forEach(this::hint);
            pauses = rows.changes() == before ? pauses + 1 : 0;
        }
        throw new AssertionError("the durable messages to " + dueReceivers() + " cause further ones without end");
    }

    private List<String> dueReceivers() {
        table().releaseDelayed(now());
        Set<String> paused = table().pausedTypes();
        return types.known().stream()
                .filter(type -> !paused.contains(type))
                .flatMap(type -> rows.headsOf(type).stream())
                .filter(head -> head.retryAt() <= now())
                .map(MessageTable.Head::receiver)
                .sorted()
                .filter(receiver -> !hasOnlyHeldEvents(receiver))
                .toList();
    }

    /** Whether each due event of a listener waits for a failed one with its key. */
    private boolean hasOnlyHeldEvents(String receiver) {
        DurableListener listener = types.listenerOf(MessageTable.typeOf(receiver));
        if (listener == null || listener.concurrencyPerKey() != 1) {
            return false;
        }
        KeyRows keys = table().events().keys();
        return !keys.adopt(receiver)
                && keys.after(KeyRows.Scope.of(listener), Long.MIN_VALUE, Integer.MAX_VALUE).rows().stream()
                        .allMatch(KeyRows.First::follows);
    }

    private void hint(String receiver) {
        table().next(receiver).messages().stream().findFirst().ifPresent(first -> {
            try {
                hintAt(first);
            } catch (ChildStartException | ChildUnavailableException e) {
                fail(first, rulesOf(first).unreached(String.valueOf(e.getMessage())), MessageTable.ANY_INCARNATION);
            } catch (RuntimeException answerOfStart) {
                refuse(first, answerOfStart.toString());
            }
        });
    }

    private void hintAt(StoredMessage first) {
        boolean creates = MessageContent.onlyFor(first) == null;
        ProbedLife life = children.receiver(first.receiver(), creates).orElse(null);
        if (life == null && creates) {
            refuse(first, "there is no such child, and its type does not start on demand");
        } else if (life == null) {
            table().drop(first);
        } else if (life.takesMessages()) {
            children.restores.beforeTurn(life);
            life.channel.hint();
            ChildFailure last = life.record().history().lastFailure();
            if (life.record().phase() == Phase.RESTARTING && last != null && FailedStarts.isOfStart(last)) {
                throw new ChildUnavailableException("child '" + life.name() + "' cannot start: " + last.summary());
            }
        } else {
            throw new ChildUnavailableException("child '" + life.name() + "' is in quarantine");
        }
    }

    private RetryRules rulesOf(StoredMessage message) {
        return RetryRules.of(message, table(), children.world.time());
    }

    private void refuse(StoredMessage message, String cause) {
        fail(message, MessageFailure.refusal(message, cause), MessageTable.ANY_INCARNATION);
    }

    private void fail(StoredMessage message, MessageFailure failure, long incarnation) {
        if (table().fail(message, failure, incarnation)) {
            reports.failed(MessageParts.describe(types, message, failure));
        }
    }

    List<FailedMessage> failed() {
        return table().failed(null, MessageTable.Position.FIRST, Integer.MAX_VALUE).stream()
                .sorted(Comparator.comparingLong(StoredMessage::id))
                .map(row -> MessageParts.describe(types, row, Objects.requireNonNull(row.failure())))
                .toList();
    }

    private MessageTable table() {
        return children.world.messages();
    }

    private long now() {
        return children.world.time().epochMillis();
    }
}
