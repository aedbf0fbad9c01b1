package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import org.jspecify.annotations.Nullable;

/**
 * What a node has under a name now.
 *
 * @param stamp that of its claim; 0 when it has none
 * @param type as in {@link Claim}
 * @param end how its last claim has ended, if that is news
 */
record Notice(
        String name, long stamp, String type, @Nullable End end) {

    /** More than the numbers, lengths and the reason of a notice need. */
    private static final int FIXED_BYTES = 40;

    /** @param registered the stamp of the newest registration that has ended, which replaces older ones all the same; or 0 */
    record End(Reason reason, long registered) {

        End after(@Nullable End earlier) {
            return earlier == null ? this : new End(reason, Math.max(registered, earlier.registered));
        }
    }

    static Notice of(String name, @Nullable Claim claim, @Nullable End end) {
        return claim == null ? new Notice(name, 0, "", end) : new Notice(name, claim.stamp(), claim.type(), end);
    }

    int bytes() {
        return FIXED_BYTES + name.length() + 3 * type.length();
    }
}
