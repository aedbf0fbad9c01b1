package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The actions that wait for the end of a turn's transaction on this thread. Can be loaded without Spring's transactions. */
public final class AfterTransaction {

    private static final Logger LOGGER = LogText.logger(AfterTransaction.class);
    private static final ThreadLocal<@Nullable AfterTransaction> CURRENT = new ThreadLocal<>();

    private final List<Runnable> ifCommitted = new ArrayList<>(0);
    private boolean decided;
    private boolean committed;

    /** Runs an action unless the transaction rolls back, or now if there is none that still could. */
    public static void ifCommitted(Runnable action) {
        AfterTransaction current = CURRENT.get();
        if (current == null || current.decided) {
            action.run();
        } else {
            current.ifCommitted.add(action);
        }
    }

    void begin() {
        CURRENT.set(this);
    }

    void decided(boolean hasCommitted) {
        decided = true;
        committed |= hasCommitted;
    }

    void end() {
        CURRENT.set(null);
        if (!committed) {
            return;
        }
        for (Runnable action : ifCommitted) {
            try {
                action.run();
            } catch (RuntimeException e) {
                LOGGER.warn("An action after a transaction has failed", e);
            }
        }
    }
}
