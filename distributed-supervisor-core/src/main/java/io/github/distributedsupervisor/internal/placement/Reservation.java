package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.host.WakingRoom;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** The room for one read of a child that may be large and asleep. Control thread only, except for {@link #reserve}. */
final class Reservation implements RecordLookup.Room {

    private final String name;
    private final WakingRoom room;
    private final Executor control;
    private final Set<String> claimed;
    private final BooleanSupplier comesHere;
    private final Runnable waits;
    private boolean isClaimed;
    private boolean hasRoom;

    /**
     * @param claimed has the name during the wait and the read, so that other callers do not read the row too
     * @param waits runs if there is no room yet
     */
    Reservation(
            String name,
            WakingRoom room,
            Executor control,
            Set<String> claimed,
            BooleanSupplier comesHere,
            Runnable waits) {
        this.comesHere = comesHere;
        this.waits = waits;
        this.name = name;
        this.room = room;
        this.control = control;
        this.claimed = claimed;
    }

    @Override
    public CompletableFuture<?> reserve(int recordBytes) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        control.execute(() -> {
            isClaimed = claimed.add(name);
            if (!isClaimed) {
                result.cancel(false); // another request wakes it, and this one is repeated
                return;
            }
            if (!comesHere.getAsBoolean()) {
                result.complete(false); // its host waits for room before the claim
                return;
            }
            room.reserve(name, recordBytes, reserved -> {
                hasRoom = reserved;
                result.complete(reserved); // a child that finds no room here may be pinned to another node
            });
            if (!result.isDone()) {
                waits.run();
            }
        });
        return result;
    }

    /** The read has ended. */
    void endWait() {
        if (isClaimed) {
            isClaimed = false;
            claimed.remove(name);
        }
    }

    /** Frees the room, unless none was reserved. */
    void giveBack() {
        if (hasRoom) {
            hasRoom = false;
            room.entered(name);
        }
    }
}
