package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.host.WakingRoom;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The room for one read of a child that may be large and asleep. Control thread only, except for {@link #reserve}. */
final class Reservation implements RecordLookup.Room {

    private final String name;
    private final WakingRoom room;
    private final Executor control;
    private final Set<String> claimed;
    private boolean isClaimed;
    private boolean hasRoom;

    /** @param claimed has the name during the wait and the read, so that other callers do not read the row too */
    Reservation(String name, WakingRoom room, Executor control, Set<String> claimed) {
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
            room.reserve(name, recordBytes, reserved -> {
                hasRoom = reserved;
                if (reserved) {
                    result.complete(true);
                } else {
                    result.cancel(false);
                }
            });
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
