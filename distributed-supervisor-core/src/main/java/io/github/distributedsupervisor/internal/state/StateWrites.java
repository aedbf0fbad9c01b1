package io.github.distributedsupervisor.internal.state;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Saves the states of a durable child. One write is under way at a time, so an older state never replaces a newer one.
 * The states that are captured meanwhile share the next write, which takes the newest. Any thread.
 */
public final class StateWrites {

    /** Hears where a state was saved, or why that is not certain. */
    public interface Waiter extends BiConsumer<@Nullable Checkpoint, @Nullable Throwable> {}

    private final Function<byte[], CompletableFuture<Checkpoint>> write;
    private byte @Nullable [] newest;
    /** Where {@link #newest} is saved; null when it is not known to be. */
    private @Nullable Checkpoint confirmed;

    private @Nullable CompletableFuture<Checkpoint> underWay;
    private List<Waiter> ofThisWrite = new ArrayList<>();
    private List<Waiter> ofNextWrite = new ArrayList<>();

    /** @param write saves a state; its future must complete in the end */
    public StateWrites(Function<byte[], CompletableFuture<Checkpoint>> write) {
        this.write = write;
    }

    /** Saves a state unless it is saved already. Waiters of one write are called in their order. */
    public void save(byte[] state, Waiter waiter) {
        Checkpoint known;
        CompletableFuture<Checkpoint> begun = null;
        synchronized (this) {
            boolean changed = !Arrays.equals(state, newest);
            newest = state;
            confirmed = changed ? null : confirmed;
            known = confirmed;
            if (known == null && underWay == null) {
                ofNextWrite.add(waiter);
                begun = begin();
            } else if (known == null) {
                (changed || !ofNextWrite.isEmpty() ? ofNextWrite : ofThisWrite).add(waiter);
            }
        }
        follow(begun);
        if (known != null) {
            waiter.accept(known, null);
        }
    }

    public synchronized boolean isUnderWay() {
        return underWay != null;
    }

    /** Completes when all states that were given are saved, or when that has failed. */
    public synchronized CompletableFuture<@Nullable Void> settled() {
        CompletableFuture<@Nullable Void> settled = new CompletableFuture<>();
        if (underWay == null) {
            settled.complete(null);
        } else {
            (ofNextWrite.isEmpty() ? ofThisWrite : ofNextWrite).add((where, failure) -> settled.complete(null));
        }
        return settled;
    }

    /** Completes when the write of the newest state has begun, so that a later change of the record comes after it. */
    public synchronized CompletableFuture<@Nullable Void> begun() {
        CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
        if (ofNextWrite.isEmpty()) {
            begun.complete(null);
        } else {
            ofThisWrite.add((where, failure) -> begun.complete(null));
        }
        return begun;
    }

    /** Tells all who wait that their states may be lost. Those that are not being written yet never are. */
    public void giveUp(Throwable why) {
        CompletableFuture<Checkpoint> writing;
        List<Waiter> dropped;
        synchronized (this) {
            writing = underWay;
            dropped = takeNext();
            newest = dropped.isEmpty() ? newest : null;
        }
        if (writing != null) {
            writing.completeExceptionally(why);
        }
        dropped.forEach(waiter -> waiter.accept(null, why));
    }

    private List<Waiter> takeNext() {
        List<Waiter> waiters = ofNextWrite;
        ofNextWrite = new ArrayList<>();
        return waiters;
    }

    private CompletableFuture<Checkpoint> begin() {
        ofThisWrite = takeNext();
        underWay = write.apply(Objects.requireNonNull(newest));
        return underWay;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void follow(@Nullable CompletableFuture<Checkpoint> begun) {
        if (begun != null) {
            begun.whenCompleteAsync(this::ended, Runnable::run);
        }
    }

    private void ended(@Nullable Checkpoint where, @Nullable Throwable failure) {
        List<Waiter> waiters;
        CompletableFuture<Checkpoint> begun = null;
        synchronized (this) {
            waiters = ofThisWrite;
            ofThisWrite = new ArrayList<>();
            underWay = null;
            if (!ofNextWrite.isEmpty()) {
                begun = begin();
            } else if (newest != null) {
                confirmed = where;
            }
        }
        waiters.forEach(waiter -> waiter.accept(where, failure));
        follow(begun);
    }
}
