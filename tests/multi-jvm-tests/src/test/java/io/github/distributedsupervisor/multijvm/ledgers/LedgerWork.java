package io.github.distributedsupervisor.multijvm.ledgers;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.multijvm.ledgers.Note.Kind;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Sends notes, and records each with its outcome. It repeats nothing after a failure. */
@Component
public class LedgerWork {

    private final DistributedSupervisor supervisor;
    private final ApplicationEventPublisher events;
    private final TransactionTemplate transactions;
    private final Entries entries;

    LedgerWork(
            DistributedSupervisor supervisor,
            ApplicationEventPublisher events,
            TransactionTemplate transactions,
            Entries entries) {
        this.supervisor = supervisor;
        this.events = events;
        this.transactions = transactions;
        this.entries = entries;
    }

    /** Returns the result of a call, 0 if there is none, and -1 after a failure. */
    public long send(Note note) {
        long beganAt = System.currentTimeMillis();
        try {
            return Caller.as(note.tenant(), note.kind() != Kind.JOB, () -> sendAsCaller(note, beganAt));
        } catch (RuntimeException e) {
            return failed(note, beganAt, e);
        }
    }

    private long sendAsCaller(Note note, long beganAt) {
        if (note.kind() == Kind.MESSAGE || note.kind() == Kind.EVENT) {
            transactions.executeWithoutResult(status -> {
                if (note.kind() == Kind.EVENT) {
                    events.publishEvent(note);
                } else {
                    supervisor.messages().to(Ledger.class, note.ledger()).receive(note);
                }
                entries.sent(note, beganAt, "");
            });
            return 0;
        }
        long result = call(note);
        entries.sent(note, beganAt, "");
        return result;
    }

    private long call(Note note) {
        Ledger ledger = supervisor.entity(Ledger.class, note.ledger());
        return switch (note.kind()) {
            case CAST -> {
                ledger.addLater(note);
                yield 0;
            }
            case KEYED -> ledger.addWithKey(note.requestKey(), note);
            case ONCE -> ledger.addOnce(note);
            default -> ledger.add(note);
        };
    }

    /** Repeats some of the latest keyed calls of all nodes, which must get their first results. */
    public void retry(int some, int latest) {
        entries.keyedCalls(some, latest).forEach(first -> {
            Note retry = first.note().as(Kind.RETRY);
            long beganAt = System.currentTimeMillis();
            try {
                long result = Caller.as(retry.tenant(), true, () -> call(first.note()));
                entries.sent(
                        retry, beganAt, result == first.ordinal() ? "" : "got " + result + " after " + first.ordinal());
            } catch (RuntimeException e) {
                failed(retry, beganAt, e);
            }
        });
    }

    private long failed(Note note, long beganAt, RuntimeException failure) {
        LoggerFactory.getLogger(LedgerWork.class).warn("{} has failed", note, failure);
        entries.sent(note, beganAt, failure.toString().replaceAll("[|\\s]+", " "));
        return -1;
    }

    /** The state of a ledger, or -1 if it cannot be read. */
    public long entriesOf(String tenant, String ledger) {
        try {
            return Caller.as(
                    tenant,
                    false,
                    () -> supervisor.existingEntity(Ledger.class, ledger).entries());
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(LedgerWork.class).warn("ledger {} cannot be read", ledger, e);
            return -1;
        }
    }
}
