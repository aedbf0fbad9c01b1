package io.github.distributedsupervisor.exception;

import java.io.Serial;
import java.util.Objects;

/** A supervisor cannot be built on this Hazelcast instance. Nothing was started. */
public final class UnfitHazelcastException extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1L;

    /** What is wrong with the instance. */
    public enum Reason {
        /** It is a client. Children run on members only. */
        CLIENT,
        /** It is a lite member. Children need a member that stores data. */
        LITE_MEMBER,
        /** The map that holds the records of the children has eviction, expiration or a near cache. */
        LOSES_RECORDS,
        /** This node has a database and the others do not, or the reverse. */
        OTHER_STORE,
        /** A supervisor with this name already runs on this member. */
        NAME_IN_USE,
        /** It searches its members instead of listing them, and {@code min-nodes} has no number. */
        UNKNOWN_SIZE,
        /** Its operations fail after a late backup, which would drop records when a split cluster merges. */
        FAILING_MERGES,
        /** It listens beyond loopback without TLS, so anybody in the network could join. */
        OPEN_PORT
    }

    private final Reason reason;

    /**
     * Creates an exception with a reason.
     *
     * @param reason what is wrong
     * @param message what is wrong and what to do
     */
    public UnfitHazelcastException(Reason reason, String message) {
        super(message);
        this.reason = Objects.requireNonNull(reason);
    }

    /**
     * What is wrong.
     *
     * @return the reason
     */
    public Reason reason() {
        return reason;
    }
}
