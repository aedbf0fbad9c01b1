package io.github.distributedsupervisor.boot.internal.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actions that wait for the end of a turn's transaction on this thread. Can be loaded without Spring's transactions. */
public final class AfterTransaction {

    private static final Logger LOGGER = LoggerFactory.getLogger(AfterTransaction.class);
    private static final ThreadLocal<@Nullable AfterTransaction> CURRENT = new ThreadLocal<>();

    private final List<Runnable> always = new ArrayList<>(1);
    private final List<Runnable> ifCommitted = new ArrayList<>(0);
    private Consumer<Throwable> ifCommitFails = failure -> {};
    private boolean decided;
    private boolean committed;

    /** Runs an action when the connection is back in its pool, or now if there is no transaction. */
    public static void always(Runnable action) {
        AfterTransaction current = CURRENT.get();
        if (current == null) {
            action.run();
        } else {
            current.always.add(action);
        }
    }

    /** Runs an action unless the transaction rolls back, or now if there is none that still could. */
    public static void ifCommitted(Runnable action) {
        AfterTransaction current = CURRENT.get();
        if (current == null || current.decided) {
            action.run();
        } else {
            current.ifCommitted.add(action);
        }
    }

    /** Tells a handler if the commit fails. */
    public static void ifCommitFails(Consumer<Throwable> handler) {
        AfterTransaction current = CURRENT.get();
        if (current != null) {
            current.ifCommitFails = handler;
        }
    }

    void begin() {
        CURRENT.set(this);
    }

    void decided(boolean hasCommitted) {
        decided = true;
        committed |= hasCommitted;
    }

    void commitFailed(Throwable failure) {
        always.add(() -> ifCommitFails.accept(failure));
    }

    void end() {
        CURRENT.remove();
        if (committed) {
            always.addAll(ifCommitted);
        }
        for (Runnable action : always) {
            try {
                action.run();
            } catch (RuntimeException e) {
                LOGGER.warn("An action after a transaction has failed", e);
            }
        }
    }
}
