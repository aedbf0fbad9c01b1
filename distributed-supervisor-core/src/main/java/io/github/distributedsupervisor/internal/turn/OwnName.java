package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The name of the row that an {@link Attempt} handles. Its method may give that name to the next message, as a listener does that
 * repeats itself, but not if other code has replaced or cancelled the row since. Used by one thread at a time.
 */
public final class OwnName {

    /** Those of the method that this thread runs. A batch has several. */
    private static final ThreadLocal<Map<String, List<OwnName>>> RUNNING = ThreadLocal.withInitial(Map::of);

    private final String name;
    private final BooleanSupplier isWithdrawn;

    private boolean usedAgain;

    /** Whether the transaction has deleted the row. Callbacks may still follow. */
    private boolean deleted;

    /** @param isWithdrawn asks the database */
    OwnName(String name, BooleanSupplier isWithdrawn) {
        this.name = name;
        this.isWithdrawn = isWithdrawn;
    }

    /** Gives these names to this thread, until the result is run. */
    static Runnable enter(List<OwnName> names) {
        Map<String, List<OwnName>> outer = RUNNING.get();
        RUNNING.set(names.isEmpty() ? Map.of() : names.stream().collect(Collectors.groupingBy(each -> each.name)));
        return () -> RUNNING.set(outer);
    }

    /** Whether this thread may send a message with a stored name. */
    public static boolean mayUse(String name) {
        List<OwnName> own = RUNNING.get().getOrDefault(name, List.of()).stream()
                .filter(each -> !each.deleted)
                .toList();
        if (own.stream().anyMatch(each -> each.isWithdrawn.getAsBoolean())) {
            return false;
        }
        own.forEach(each -> each.usedAgain = true);
        return true;
    }

    void checkBeforeCommit() {
        if (usedAgain && isWithdrawn.getAsBoolean()) {
            throw new NotCommittedException("it has used its name again, which was replaced or cancelled meanwhile");
        }
    }

    void rowDeleted() {
        deleted = true;
    }
}
