package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.boot.internal.jdbc.transactions.AfterTransaction;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * The children of one type on this node that listen to events. A child stays here while it restarts after a crash, so
 * that events wait for the next instance as messages do. Thread-safe.
 */
final class ChildAudience {

    private static final Logger LOGGER = LogText.logger(ChildAudience.class);
    private static final int FEW = 64;

    /** For each mailbox, whether an instance reads it. */
    private final Map<ChildMailbox, AtomicBoolean> mailboxes = new ConcurrentHashMap<>();

    private volatile int sweepAt = FEW;

    /** Returns what to run when the instance has ended. */
    Runnable add(ChildMailbox mailbox) {
        AtomicBoolean alive = new AtomicBoolean(true);
        mailboxes.put(mailbox, alive);
        if (mailboxes.size() > sweepAt) { // for children that end by themselves while no events come
            mailboxes.forEach(this::forgetIfGone);
            sweepAt = 2 * mailboxes.size() + FEW;
        }
        return () -> {
            alive.set(false);
            forgetIfGone(mailbox, alive);
        };
    }

    private boolean forgetIfGone(ChildMailbox mailbox, AtomicBoolean alive) {
        return !alive.get() && !mailbox.isOpen() && mailboxes.remove(mailbox, alive);
    }

    /** An event from the transaction of a turn waits for the commit, because a rollback could not take it back. */
    void tell(String event, ChildMailbox.Task task) {
        AfterTransaction.ifCommitted(() -> tellNow(event, task));
    }

    private void tellNow(String event, ChildMailbox.Task task) {
        mailboxes.forEach((mailbox, alive) -> {
            if (!forgetIfGone(mailbox, alive)) {
                var unused = mailbox.submit(task)
                        .exceptionallyAsync(
                                failure -> {
                                    missed(mailbox.name(), event, failure);
                                    return null;
                                },
                                Runnable::run);
            }
        });
    }

    private static void missed(String child, String event, Throwable failure) {
        LOGGER.atLevel(failure instanceof ChildUnavailableException ? Level.INFO : Level.WARN)
                .log("The child '{}' misses an event {}: {}", child, event, failure.getMessage());
    }
}
