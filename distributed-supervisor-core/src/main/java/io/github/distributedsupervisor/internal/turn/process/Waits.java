package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Lets the child's thread wait for a save, when the child has asked for that or stops. */
final class Waits {

    private static final long SECONDS = 30;

    private final String name;
    private final Ending ending;
    private volatile @Nullable CompletableFuture<?> awaited;

    Waits(String name, Ending ending) {
        this.name = name;
        this.ending = ending;
    }

    /** Throws a {@link SupervisorException} unless the save is confirmed. */
    <T extends @Nullable Object> T confirmed(String what, CompletableFuture<T> save) {
        awaited = save;
        try {
            return save.get(SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SupervisorException("interrupted: " + what + " of child '" + name + "' may be lost", e);
        } catch (ExecutionException | TimeoutException e) {
            SupervisorException unconfirmed =
                    new SupervisorException(what + " of child '" + name + "' was not confirmed and may be lost", e);
            ending.unconfirmed(unconfirmed);
            throw unconfirmed;
        } finally {
            awaited = null;
        }
    }

    /** Can be called on any thread. */
    void giveUp(String why) {
        CompletableFuture<?> save = awaited;
        if (save != null) {
            save.completeExceptionally(new IllegalStateException(why));
        }
    }
}
